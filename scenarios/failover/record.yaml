apiVersion: v1
kind: Service
metadata: {name: app}
spec: {clusterIP: 10.0.0.14, ports: [{name: http, port: 80}]}
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com}
spec: {accountRef: {name: main}, name: example.com}
---
apiVersion: kflare.dev/v1alpha1
kind: TunnelConfiguration
metadata: {name: own}
spec:
  tunnelRef: {name: own}
  ingress: [{hostname: app.example.com, service: "http://app.default.svc:80"}]
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: app}
spec: {zoneRef: {name: example-com}, name: app, type: CNAME, tunnelRef: {name: own}}
