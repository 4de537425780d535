# Only some paths of these hosts are public.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: paths}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: paths.example.com
    http:
      paths:
      - {path: /public, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}
      - {path: /public/a.txt, pathType: Exact, backend: {service: {name: files, port: {number: 80}}}}
      - {path: /my%20files, pathType: Prefix, backend: {service: {name: files, port: {number: 80}}}}
      - {path: "/v[0-9]+/", pathType: ImplementationSpecific, backend: {service: {name: files, port: {number: 80}}}}
      - {path: /public/gone, pathType: Prefix, backend: {service: {name: gone, port: {number: 80}}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: dots
  annotations: {kflare.dev/allow-dot-segments: "true"}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: dots.example.com
    http:
      paths:
      - {path: /public, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}
