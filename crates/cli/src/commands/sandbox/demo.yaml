# Completes deploy/samples in the built-in sandbox, so that every host that the samples name is healthy. These objects
# are not samples, because they depend on each other and would run a cloudflared in a real cluster.

# A host behind a login. The samples have its AccessApplication, policy and login methods.
apiVersion: v1
kind: Service
metadata: {name: grafana, namespace: default}
spec:
  selector: {app: grafana}
  ports: [{port: 80}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: grafana
  namespace: default
  annotations: {kflare.dev/access: grafana}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: grafana.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: grafana, port: {number: 80}}}}
---
# The record, Service and cloudflared for the TunnelConfiguration edge.
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: app, namespace: default}
spec: {zoneRef: {name: example-com}, name: app, type: CNAME, tunnelRef: {name: edge}, proxied: true}
---
apiVersion: v1
kind: Service
metadata: {name: app, namespace: default}
spec:
  selector: {app: app}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: edge-cloudflared, namespace: default}
spec:
  selector:
    matchLabels: {app: edge-cloudflared}
  template:
    metadata:
      labels: {app: edge-cloudflared}
    spec:
      containers:
      - name: cloudflared
        image: cloudflare/cloudflared
        args: [tunnel, run]
        env:
        - name: TUNNEL_TOKEN
          valueFrom: {secretKeyRef: {name: edge, key: TUNNEL_TOKEN}}
---
# The WorkerRoute hello needs a proxied record. 100:: is the placeholder address for a host without an origin.
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: hello, namespace: default}
spec: {zoneRef: {name: example-com}, name: hello, type: AAAA, content: "100::", proxied: true}
---
# The record for the PagesDomain handbook.
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: handbook, namespace: default}
spec: {zoneRef: {name: example-com}, name: handbook, type: CNAME, content: handbook.pages.dev, proxied: true}
---
# The sample CustomHostname, with an origin and a route.
apiVersion: kflare.dev/v1alpha1
kind: CustomHostname
metadata: {name: shop, namespace: default}
spec: {zoneRef: {name: example-com}, hostname: shop.customer.net, customOriginServer: shop.example.com}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: customer, namespace: default}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: shop.customer.net
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}
