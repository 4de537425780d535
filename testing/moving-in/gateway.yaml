# Of these hosts, only echo and photos are public.
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: proxy}
spec: {controllerName: example.com/proxy}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: external
  namespace: network
  annotations: {external-dns.alpha.kubernetes.io/target: external.example.com}
spec:
  gatewayClassName: proxy
  listeners: [{name: https, protocol: HTTPS, port: 443, hostname: "*.example.com"}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: public
  namespace: network
  labels: {public: "true"}
spec:
  parentRefs: [{name: external}]
  hostnames: [echo.example.com, photos.example.com, nas.lan.example.com]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: internal
  namespace: network
  labels: {public: "false"}
spec:
  parentRefs: [{name: external}]
  hostnames: [prometheus.example.com]
