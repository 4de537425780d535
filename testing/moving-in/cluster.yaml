# What stays when the old cloudflared is deleted: the proxy, the host of the second domain, and what publishes the records.
apiVersion: v1
kind: Service
metadata: {name: ingress-nginx-controller, namespace: network}
spec: {ports: [{port: 443}]}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: nginx}
spec: {controller: k8s.io/ingress-nginx}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: blog
  namespace: network
  labels: {public: "true"}
  annotations: {external-dns.alpha.kubernetes.io/target: external.example.net}
spec:
  ingressClassName: nginx
  rules: [{host: blog.example.net}]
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
  domains: [example.com, example.net]
  excludeDomains: [lan.example.com]
  namespaces: [network]
  sources:
    dnsEndpoints: {labelFilter: public=true}
    httpRoutes: {labelFilter: public=true}
    ingresses: {labelFilter: public=true}
  proxied: true
  registry: {ownerID: default, prefix: k8s.}
  policy: Sync
