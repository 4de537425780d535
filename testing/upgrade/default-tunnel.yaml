# An Ingress on the default tunnel. The sample Ingress is on a Tunnel.
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: default-tunnel}
spec: {controller: strrl.dev/cloudflare-tunnel-ingress-controller}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: blog, namespace: default}
spec:
  ingressClassName: default-tunnel
  rules:
  - host: blog.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}
