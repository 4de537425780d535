# Two hosts that both clusters serve through their default tunnels. One has a login.
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: default-tunnel}
spec: {controller: strrl.dev/cloudflare-tunnel-ingress-controller}
---
apiVersion: v1
kind: Service
metadata: {name: shop, namespace: default}
spec:
  ports: [{port: 80}]
---
apiVersion: kflare.dev/v1alpha1
kind: AccessPolicy
metadata: {name: staff, namespace: default}
spec:
  accountRef: {name: main}
  name: staff
  decision: allow
  include: [{emailDomain: {domain: example.com}}]
---
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: admin, namespace: default}
spec:
  accountRef: {name: main}
  domain: admin.example.com
  policies: [{policyRef: {name: staff}}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: shop
  namespace: default
spec:
  ingressClassName: default-tunnel
  rules:
  - host: shop.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: admin
  namespace: default
  annotations: {kflare.dev/access: admin}
spec:
  ingressClassName: default-tunnel
  rules:
  - host: admin.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}
