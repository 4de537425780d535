apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: secure
  annotations:
    cloudflare-tunnel-ingress-controller.strrl.dev/backend-protocol: https
    # The folder is origin-ca. kflare refuses a wrong name within a volume, but cannot know which files the image has.
    kflare.dev/ca-pool: /etc/origin/ca.crt
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: secure.example.com
    http:
      paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]
