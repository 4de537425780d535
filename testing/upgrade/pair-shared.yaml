# A host that two namespaces share, a DNSRecord for each cluster's own tunnel, and a service token. CLUSTER stands for its name.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: store
  namespace: default
  annotations: {kflare.dev/allowed-namespaces: ads}
spec:
  ingressClassName: default-tunnel
  rules:
  - host: store.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}
---
apiVersion: v1
kind: Namespace
metadata: {name: ads}
---
apiVersion: v1
kind: Service
metadata: {name: banner, namespace: ads}
spec:
  ports: [{port: 80}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: banner
  namespace: ads
  labels: {guest: "true"}
spec:
  ingressClassName: default-tunnel
  rules:
  - host: store.example.com
    http:
      paths:
      - {path: /banner, pathType: Prefix, backend: {service: {name: banner, port: {number: 80}}}}
---
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: own, namespace: default}
spec:
  accountRef: {name: main}
  name: CLUSTER-own
---
apiVersion: kflare.dev/v1alpha1
kind: TunnelConfiguration
metadata: {name: own, namespace: default}
spec:
  tunnelRef: {name: own}
  ingress: [{hostname: app.example.com, service: "http://shop.default.svc:80"}]
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: app, namespace: default}
spec:
  zoneRef: {name: example-com}
  name: app
  type: CNAME
  tunnelRef: {name: own}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessServiceToken
metadata: {name: ci, namespace: default}
spec:
  accountRef: {name: main}
  name: ci
