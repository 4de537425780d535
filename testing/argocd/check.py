#!/usr/bin/env python3
"""Runs the health checks of deploy/argocd in Lua, on resources that kflare reconciled in the sandbox.

Usage: check.py KFLARE KUBECTL LUA
"""

import json
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

PATCH = Path(__file__).resolve().parents[2] / "deploy/argocd/argocd-cm.yaml"
# Every state is reached within seconds. The deadline only ends a run that would otherwise hang.
DEADLINE_SECONDS = 120
POLL_SECONDS = 0.2
# These kinds need a paid plan, so the sandbox starts without samples of them.
WITHOUT_SAMPLE = {"CustomErrorRule", "LogFieldsRule"}


def wait_for(what: str, is_done: Callable[[], bool]) -> None:
    deadline = time.monotonic() + DEADLINE_SECONDS
    while not is_done():
        if time.monotonic() > deadline:
            sys.exit(f"timed out waiting for {what}")
        time.sleep(POLL_SECONDS)


def to_lua(value: Any) -> str:
    """Formats a JSON value as a Lua literal."""
    if isinstance(value, dict):
        return "{" + ",".join(f"[{to_lua(key)}]={to_lua(item)}" for key, item in value.items()) + "}"
    if isinstance(value, list):
        return "{" + ",".join(map(to_lua, value)) + "}"
    if isinstance(value, str):
        return '"' + "".join(f"\\{byte:03}" for byte in value.encode()) + '"'
    return "nil" if value is None else json.dumps(value)


class Cluster:
    """The sandbox's Kubernetes API, with the health checks patched into an existing argocd-cm."""

    def __init__(self, kubectl: list[str], lua: str) -> None:
        self.command, self.lua = kubectl, lua
        patched = self.kubectl(
            *("patch", "--local", "-f", "-", "--patch-file", str(PATCH), "-o", "json"),
            stdin={"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "argocd-cm"}, "data": {"url": "kept"}},
        )
        self.scripts: dict[str, str] = json.loads(patched)["data"]
        assert self.scripts.pop("url") == "kept"

    def kubectl(self, *arguments: str, stdin: Any = None) -> str:
        return subprocess.check_output([*self.command, *arguments], input=json.dumps(stdin), text=True)

    def get(self, *arguments: str) -> Any:
        return json.loads(self.kubectl("get", *arguments, "-o", "json"))

    def health(self, resource: Any) -> str:
        script = self.scripts[f"resource.customizations.health.kflare.dev_{resource['kind']}"]
        # Argo CD runs a check without the string library, so it gets only what it may use.
        program = f"""
            local check = assert(loadstring({to_lua(script)}))
            local health = setfenv(check, {{obj = {to_lua(resource)}, ipairs = ipairs}})()
            io.write(health.status, ": ", health.message)
        """
        return subprocess.check_output([self.lua, "-"], input=program, text=True)

    def expect(self, resource: Any, health: str) -> None:
        actual = self.health(resource)
        assert actual.startswith(health), f"expected {health}, got {actual}, for {resource}"
        print(f"ok  {resource['kind']} {resource['metadata']['name']}: {actual}")

    def eventually(self, name: str, health: str) -> None:
        wait_for(f"{name} to be {health}", lambda: self.health(self.get(name)).startswith(health))
        self.expect(self.get(name), health)

    def write(self, *arguments: str, stdin: Any = None) -> Any:
        """Returns the resource as it was stored, before kflare has seen the write."""
        return json.loads(self.kubectl(*arguments, "-o", "json", stdin=stdin))


def check(cluster: Cluster) -> None:
    def samples() -> list[Any]:
        return list(cluster.get("cloudflare", "--all-namespaces")["items"])

    def are_healthy() -> bool:
        items = samples()
        has_all_kinds = len({item["kind"] for item in items} | WITHOUT_SAMPLE) == len(cluster.scripts)
        return has_all_kinds and all(cluster.health(item).startswith("Healthy") for item in items)

    wait_for("a healthy sample of every kind", are_healthy)
    print(f"ok  the samples of {len(cluster.scripts) - len(WITHOUT_SAMPLE)} kinds are Healthy")
    rule = next(item for item in samples() if item["kind"] == "CacheRule")
    for kind in sorted(WITHOUT_SAMPLE):
        cluster.expect({**rule, "kind": kind}, "Healthy")
    zone = next(item["metadata"] for item in samples() if item["kind"] == "Zone")
    cluster.command += ["--namespace", zone["namespace"]]

    def create(name: str, zone_name: str) -> Any:
        spec = {"zoneRef": {"name": zone_name}, "name": name, "type": "CNAME", "content": "not a hostname"}
        record = {"apiVersion": "kflare.dev/v1alpha1", "kind": "DNSRecord", "metadata": {"name": name}, "spec": spec}
        return cluster.write("create", "-f", "-", stdin=record)

    cluster.expect(create("orphan", "missing"), "Progressing: Waiting for kflare")
    cluster.eventually("dnsrecord/orphan", "Progressing: ZoneNotFound")
    create("typo", zone["name"])
    cluster.eventually("dnsrecord/typo", "Degraded: InvalidSpec")
    fix = json.dumps({"spec": {"content": "example.net"}})
    cluster.expect(cluster.write("patch", "dnsrecord/typo", "--type=merge", "-p", fix), "Progressing: Waiting for kflare")
    cluster.eventually("dnsrecord/typo", "Healthy")
    cluster.kubectl("annotate", "dnsrecord/typo", "kflare.dev/paused=true")
    cluster.eventually("dnsrecord/typo", "Suspended")


def main() -> None:
    kflare, kubectl, lua = sys.argv[1:]
    with tempfile.TemporaryDirectory() as folder:
        kubeconfig = Path(folder, "kubeconfig")
        with subprocess.Popen([kflare, "sandbox", "--kubeconfig", kubeconfig], stdout=subprocess.DEVNULL) as sandbox:
            try:
                wait_for("the sandbox", lambda: kubeconfig.exists() and kubeconfig.stat().st_size > 0)
                check(Cluster([kubectl, "--kubeconfig", str(kubeconfig), "--cache-dir", folder], lua))
            finally:
                sandbox.terminate()


if __name__ == "__main__":
    main()
