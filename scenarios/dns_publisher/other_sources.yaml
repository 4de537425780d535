apiVersion: kflare.dev/v1alpha1
kind: DNSPublisher
metadata: {name: edge}
spec:
  accountRef: {name: main}
  sources: {grpcRoutes: {}, dnsEndpoints: {}}
  registry: {ownerID: prod, prefix: k8s.}
  policy: Sync
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: external
  annotations: {external-dns.kubernetes.io/target: 203.0.113.1}
spec:
  gatewayClassName: proxy
  listeners: [{name: http, protocol: HTTP, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: GRPCRoute
metadata: {name: api}
spec:
  parentRefs: [{name: external}]
  hostnames: [api.example.com]
---
apiVersion: externaldns.k8s.io/v1alpha1
kind: DNSEndpoint
metadata: {name: nas}
spec:
  endpoints: [{dnsName: nas.example.com, recordType: A, targets: [203.0.113.2]}]
