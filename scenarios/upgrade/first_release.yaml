apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: legacy}
spec: {"content": "192.0.2.80", "name": "legacy", "ttl": 1, "type": "A", "zoneRef": {"name": "example-com"}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: mail}
spec: {"content": "mail.example.com", "name": "@", "priority": 10, "ttl": 3600, "type": "MX", "zoneRef": {"name": "example-com"}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: sip}
spec: {"data": {"port": 5060, "priority": 10, "target": "sip.example.com", "weight": 5}, "name": "_sip._tcp", "ttl": 1, "type": "SRV", "zoneRef": {"name": "example-com"}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: spf}
spec: {"comment": "mail", "content": "v=spf1 -all", "name": "spf", "ttl": 1, "type": "TXT", "zoneRef": {"name": "example-com"}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: www}
spec: {"content": "192.0.2.10", "name": "www", "proxied": true, "ttl": 1, "type": "A", "zoneRef": {"name": "example-com"}}
---
apiVersion: kflare.dev/v1alpha1
kind: TunnelConfiguration
metadata: {name: edge}
spec: {"defaultService": "http_status:404", "ingress": [{"hostname": "app.example.com", "service": "http://app.default.svc:80"}], "tunnelRef": {"name": "edge"}}
---
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: edge}
spec: {"accountRef": {"name": "main"}, "name": "edge"}
---
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: web}
spec: {"accountRef": {"name": "main"}, "name": "web"}
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com}
spec: {"accountRef": {"name": "main"}, "name": "example.com", "type": "full"}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: cloudflare-tunnel}
spec:
  controller: strrl.dev/cloudflare-tunnel-ingress-controller
  parameters: {apiGroup: kflare.dev, kind: Tunnel, scope: Namespace, namespace: default, name: web}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop
  finalizers: [strrl.dev/cloudflare-tunnel-ingress-controller-controlled]
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: shop.example.com
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}
