apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: blog, namespace: apps, annotations: {kflare.dev/access: blog}}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: blog.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: blog, port: {number: 80}}}}
