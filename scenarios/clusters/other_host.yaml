apiVersion: v1
kind: Service
metadata: {name: staging}
spec: {clusterIP: 10.0.0.12, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: staging}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
    - host: staging.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: staging, port: {number: 80}}}}]}
