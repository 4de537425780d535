apiVersion: v1
kind: Service
metadata: {name: outside, namespace: team}
spec: {type: ExternalName, externalName: web.default}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: outside, namespace: team}
spec:
  ingressClassName: cloudflare-tunnel
  rules: [{host: outside.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: outside, port: {number: 80}}}}]}}]
