apiVersion: v1
kind: Service
metadata: {name: other}
spec: {clusterIP: 10.0.0.13, ports: [{name: http, port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: other}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
    - host: other.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: other, port: {name: http}}}}]}
