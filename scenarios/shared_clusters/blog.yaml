apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: blog, namespace: default}
spec:
  ingressClassName: cloudflare-tunnel
  rules: [{host: shop.example.com, http: {paths: [{path: /blog, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]
