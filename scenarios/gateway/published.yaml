apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: proxy}
spec: {controllerName: example.com/proxy}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: external
  namespace: default
  annotations: {kflare.dev/publish-through: tunnel}
spec:
  gatewayClassName: proxy
  listeners:
    - {name: http, protocol: HTTP, port: 80}
    - {name: tls, protocol: HTTPS, port: 443, hostname: "*.example.com"}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: app, namespace: default}
spec:
  parentRefs: [{name: external}]
  hostnames: [app.example.com]
  rules: [{backendRefs: [{name: web, port: 80}]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: wiki, namespace: default}
spec:
  parentRefs: [{name: external}]
  hostnames: [wiki.example.com]
  rules: [{backendRefs: [{name: web, port: 80}]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: any, namespace: default}
spec:
  parentRefs: [{name: external}]
  rules: [{backendRefs: [{name: web, port: 80}]}]
