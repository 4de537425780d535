"""A mutating admission webhook for Deployments, like the policies that clusters use for mirrors and proxies.

Usage: webhook.py CERTIFICATE KEY. It listens on loopback and prints its port.
"""

import base64
import json
import ssl
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

MIRROR = "mirror.example.com/"


def mutated(pod: dict[str, Any]) -> dict[str, Any]:
    """Rewrites the image and the requests of cloudflared, and adds a variable and a sidecar."""
    container = next(one for one in pod["containers"] if one["name"] == "cloudflared")
    container["image"] = MIRROR + container["image"].removeprefix(MIRROR)
    container["resources"] = {"requests": {"cpu": "50m"}}
    container["env"] = [one for one in container.get("env", []) if one["name"] != "NO_PROXY"] + [{"name": "NO_PROXY", "value": ".svc"}]
    sidecar = {"name": "sidecar", "image": f"{MIRROR}sidecar:1", "securityContext": container.get("securityContext")}
    return {**pod, "containers": [sidecar, container]}


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        request = review.pop("request")
        patch = [{"op": "replace", "path": "/spec/template/spec", "value": mutated(request["object"]["spec"]["template"]["spec"])}]
        encoded = base64.b64encode(json.dumps(patch).encode()).decode()
        review["response"] = {"uid": request["uid"], "allowed": True, "patchType": "JSONPatch", "patch": encoded}
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(review).encode())


context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain(*sys.argv[1:])
server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
server.socket = context.wrap_socket(server.socket, server_side=True)
print(server.server_port, flush=True)
server.serve_forever()
