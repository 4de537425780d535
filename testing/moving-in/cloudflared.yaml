# A cloudflared that sends a whole domain to one proxy, and the alias at which the public hosts point.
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
        {"service": "http_status:404"}
      ]
    }
---
apiVersion: v1
kind: Service
metadata: {name: ingress-nginx-controller, namespace: network}
spec: {ports: [{port: 443}]}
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
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  namespace: network
  annotations: {kflare.dev/management-policy: observe}
spec: {name: example.com, accountRef: {name: main}}
---
# What the take-over from external-dns leaves.
apiVersion: kflare.dev/v1alpha1
kind: DNSPublisher
metadata: {name: external-dns}
spec:
  accountRef: {name: main}
  domains: [example.com]
  excludeDomains: [lan.example.com]
  namespaces: [network]
  sources:
    dnsEndpoints: {labelFilter: public=true}
    httpRoutes: {labelFilter: public=true}
    ingresses: {labelFilter: public=true}
  proxied: true
  registry: {ownerID: default, prefix: k8s.}
  policy: Sync
