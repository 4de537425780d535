apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: reports}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
    - host: web.example.com
      http: {paths: [{path: /reports, pathType: Prefix, backend: {service: {name: reports, port: {name: http}}}}]}
