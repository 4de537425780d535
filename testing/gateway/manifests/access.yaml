# One Service is behind all paths, so a spelling that only it decodes would bypass the login.
apiVersion: kflare.dev/v1alpha1
kind: AccessPolicy
metadata: {name: staff}
spec:
  accountRef: {name: main}
  name: Staff
  decision: allow
  include: [{emailDomain: {domain: example.com}}]
---
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: login}
spec:
  accountRef: {name: main}
  domain: wiki.example.com
  destinations: [{uri: site.example.com/admin}, {uri: route.example.com}]
  policies: [{policyRef: {name: staff}}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: public}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: wiki.example.com
    http:
      paths: [{path: /webhook, pathType: Prefix, backend: &wiki {service: {name: wiki, port: {number: 80}}}}]
  - host: site.example.com
    http:
      paths: [{path: /, pathType: Prefix, backend: *wiki}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: protected
  annotations: {kflare.dev/access: login}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: wiki.example.com
    http:
      paths: [{path: /, pathType: Prefix, backend: &wiki {service: {name: wiki, port: {number: 80}}}}]
  - host: site.example.com
    http:
      paths: [{path: /admin, pathType: Prefix, backend: *wiki}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: internal}
spec:
  gatewayClassName: kflare
  listeners: [{name: http, protocol: HTTP, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: protected
  annotations: {kflare.dev/access: login}
spec:
  parentRefs: [{name: internal}]
  hostnames: [route.example.com]
  rules: [{backendRefs: [{name: wiki, port: 80}]}]
