apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: health}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
    - host: web.example.com
      http: {paths: [{path: /healthz, pathType: Exact, backend: {service: {name: web, port: {name: http}}}}]}
