apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: public, namespace: default}
spec: {name: public, accountRef: {name: main}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: public}
spec:
  controller: kflare.dev/ingress
  parameters: {apiGroup: kflare.dev, kind: Tunnel, name: public, namespace: default, scope: Namespace}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop, namespace: apps}
spec:
  ingressClassName: public
  rules:
  - host: shop.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: blog, port: {number: 80}}}}
