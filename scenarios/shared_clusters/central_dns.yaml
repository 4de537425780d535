apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: edge}
spec: {accountRef: {name: main}, name: central}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: central}
spec:
  controller: kflare.dev/ingress
  parameters: {apiGroup: kflare.dev, kind: Tunnel, name: edge, namespace: default, scope: Namespace}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: edge}
spec: {zoneRef: {name: example-com}, name: edge, type: CNAME, tunnelRef: {name: edge}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: shop}
spec: {zoneRef: {name: example-com}, name: shop, type: CNAME, content: edge.example.com, proxied: true}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: site}
spec: {zoneRef: {name: example-com}, name: site, type: CNAME, content: site.pages.dev, proxied: true}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: edge, annotations: {kflare.dev/disable-dns-management: "true"}}
spec:
  ingressClassName: central
  rules: [{host: edge.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]
