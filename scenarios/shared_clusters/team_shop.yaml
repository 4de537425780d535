apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop, namespace: team}
spec:
  ingressClassName: cloudflare-tunnel
  rules: [{host: shop.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]
