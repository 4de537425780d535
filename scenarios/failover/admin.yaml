apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: admin, annotations: {kflare.dev/access: admin}}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
    - host: web.example.com
      http: {paths: [{path: /admin, pathType: Prefix, backend: {service: {name: web, port: {name: http}}}}]}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessPolicy
metadata: {name: staff}
spec: {accountRef: {name: main}, name: staff, decision: allow, include: [{emailDomain: {domain: example.com}}]}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: admin}
spec: {accountRef: {name: main}, domain: web.example.com/admin, policies: [{policyRef: {name: staff}}]}
