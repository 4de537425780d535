apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: secure
  annotations:
    cloudflare-tunnel-ingress-controller.strrl.dev/backend-protocol: https
    # Nothing has written this file.
    kflare.dev/ca-pool: /etc/generated/ca.crt
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: secure.example.com
    http:
      paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]
