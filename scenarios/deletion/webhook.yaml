apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: hook, namespace: apps}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: blog.example.com
    http:
      paths:
      - {path: /hook, pathType: Prefix, backend: {service: {name: blog, port: {number: 80}}}}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: hook, namespace: apps}
spec:
  accountRef: {name: main}
  domain: blog.example.com/hook
  policies: [{name: Anyone, decision: bypass, include: [{everyone: {}}]}]
