# A zone whose fallback origin leads through the default tunnel. It needs the objects of `../ingress_controller/base.yaml`.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com, annotations: {kflare.dev/adoption-policy: adopt}}
spec: {accountRef: {name: main}, name: example.com}
---
apiVersion: kflare.dev/v1alpha1
kind: ZoneSettings
metadata: {name: example-com}
spec: {zoneRef: {name: example-com}, fallbackOrigin: origin.example.com}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: origin}
spec:
  ingressClassName: tunnel
  rules:
    - host: origin.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
