# Public paths in the tunnel of the quick start, whose own Ingress protects the rest of blog.example.com.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: webhook}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: blog.example.com
    http:
      paths: [{path: /webhook, pathType: Prefix, backend: {service: {name: blog, port: {number: 80}}}}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: api}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: api.example.com
    http:
      paths:
      - {path: /api, pathType: Prefix, backend: &shop {service: {name: shop, port: {number: 80}}}}
      # The tests change this path.
      - {path: /first, pathType: Prefix, backend: *shop}
