apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: secure
  annotations:
    cloudflare-tunnel-ingress-controller.strrl.dev/backend-protocol: https
    # The file is ca.crt.
    kflare.dev/ca-pool: /etc/origin-ca/ca.cert
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: secure.example.com
    http:
      paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]
