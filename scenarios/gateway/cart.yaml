apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: cart, namespace: shop}
spec:
  parentRefs: [{name: public, namespace: default}]
  hostnames: [cart.example.com]
  rules:
    - backendRefs: [{name: cart, port: 80}]
