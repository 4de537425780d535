apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web, annotations: {kflare.dev/adoption-policy: adopt}}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
    - host: web.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {name: http}}}}]}
