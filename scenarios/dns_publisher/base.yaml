apiVersion: kflare.dev/v1alpha1
kind: DNSPublisher
metadata: {name: edge}
spec:
  accountRef: {name: main}
  sources: {services: {}, ingresses: {classNames: [nginx]}}
  registry: {ownerID: prod, prefix: k8s.}
  policy: Sync
---
apiVersion: v1
kind: Service
metadata:
  name: web
  annotations:
    external-dns.alpha.kubernetes.io/hostname: web.example.com
    external-dns.kubernetes.io/target: 203.0.113.1
spec: {type: LoadBalancer, clusterIP: 10.0.0.10, ports: [{port: 80}]}
