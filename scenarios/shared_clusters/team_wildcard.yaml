apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: all, namespace: team}
spec:
  ingressClassName: cloudflare-tunnel
  rules: [{host: "*.example.com", http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]
