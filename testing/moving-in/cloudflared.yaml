# The old manifest: a cloudflared that sends two domains to one proxy, its namespace, and the aliases at which the public hosts point.
apiVersion: v1
kind: Namespace
metadata: {name: network}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: cloudflared, namespace: network}
data:
  # JSON, so that the check can also give it to the simulated Cloudflare as the rules of the old tunnel.
  config.yaml: |
    {
      "tunnel": "home",
      "credentials-file": "/etc/cloudflared/credentials.json",
      "originRequest": {"originServerName": "external.example.com"},
      "ingress": [
        {"hostname": "example.com", "service": "https://ingress-nginx-controller.network.svc.cluster.local:443"},
        {"hostname": "*.example.com", "service": "https://ingress-nginx-controller.network.svc.cluster.local:443"},
        {"hostname": "*.example.net", "service": "https://ingress-nginx-controller.network.svc.cluster.local:443"},
        {"service": "http_status:404"}
      ]
    }
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: cloudflared, namespace: network}
spec:
  replicas: 2
  selector: {matchLabels: {app: cloudflared}}
  template:
    metadata: {labels: {app: cloudflared}}
    spec:
      containers:
        - name: cloudflared
          image: cloudflare/cloudflared:2026.11.2
          args: [tunnel, --config, /etc/cloudflared/config.yaml, run]
          env: [{name: TUNNEL_POST_QUANTUM, value: "true"}]
---
apiVersion: externaldns.k8s.io/v1alpha1
kind: DNSEndpoint
metadata:
  name: cloudflared
  namespace: network
  labels: {public: "true"}
spec:
  endpoints:
    - {dnsName: external.example.com, recordType: CNAME, targets: [OLD_TUNNEL.cfargotunnel.com]}
    - {dnsName: external.example.net, recordType: CNAME, targets: [OLD_TUNNEL.cfargotunnel.com]}
