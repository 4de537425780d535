apiVersion: v1
kind: Service
metadata: {name: web}
spec: {clusterIP: 10.0.0.10, ports: [{name: http, port: 80}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: web}
spec:
  parentRefs: [{name: second}]
  hostnames: [web.example.com]
  rules: [{backendRefs: [{name: web, port: 80}]}]
