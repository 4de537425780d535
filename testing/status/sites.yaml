# The hosts of the browser test and of the screenshot: one broken, one behind Access, and one with a protected path.
apiVersion: v1
kind: Secret
metadata: {name: token}
stringData: {CF_API_TOKEN: sandbox-token-of-the-status-page-test-00}
---
apiVersion: kflare.dev/v1alpha1
kind: CloudflareAccount
metadata: {name: main}
spec:
  accountID: 0123456789abcdef0123456789abcdef
  tokenSecretRef: {name: token, namespace: default}
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com}
spec:
  accountRef: {name: main}
  name: example.com
---
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: web}
spec:
  accountRef: {name: main}
  name: web
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: cloudflare-tunnel}
spec:
  controller: strrl.dev/cloudflare-tunnel-ingress-controller
  parameters: {apiGroup: kflare.dev, kind: Tunnel, name: web, namespace: default, scope: Namespace}
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {ports: [{port: 80}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: shop, labels: {kubernetes.io/service-name: shop}}
addressType: IPv4
ports: [{port: 80}]
endpoints:
- {addresses: [10.1.0.1], conditions: {ready: false}}
- {addresses: [10.1.0.2], conditions: {ready: false}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: shop.example.com
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}
---
apiVersion: v1
kind: Service
metadata: {name: grafana}
spec: {ports: [{port: 80}]}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: grafana, labels: {kubernetes.io/service-name: grafana}}
addressType: IPv4
ports: [{port: 80}]
endpoints:
- {addresses: [10.1.0.1], conditions: {ready: true}}
- {addresses: [10.1.0.2], conditions: {ready: true}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: grafana, annotations: {kflare.dev/access: grafana}}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: grafana.example.com
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: grafana, port: {number: 80}}}}]}
---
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
metadata: {name: grafana}
spec:
  accountRef: {name: main}
  domain: grafana.example.com
  policies: [{policyRef: {name: staff}}]
---
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: admin}
spec:
  accountRef: {name: main}
  domain: www.example.com/admin
  policies: [{policyRef: {name: staff}}]
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: www}
spec:
  zoneRef: {name: example-com}
  name: www
  type: A
  content: 192.0.2.10
  proxied: true
