apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: all, namespace: apps}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: "*.example.com"
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: blog, port: {number: 80}}}}
