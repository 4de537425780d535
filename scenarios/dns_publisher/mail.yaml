apiVersion: kflare.dev/v1alpha1
kind: DNSPublisher
metadata: {name: edge}
spec:
  accountRef: {name: main}
  sources: {services: {}, dnsEndpoints: {}}
  registry: {ownerID: prod, prefix: k8s.}
  recordTypes: [A, CNAME, MX, NS, TXT]
  policy: Sync
---
apiVersion: externaldns.k8s.io/v1alpha1
kind: DNSEndpoint
metadata: {name: mail}
spec:
  endpoints:
  - {dnsName: mail.example.com, recordType: A, targets: [203.0.113.1]}
  - {dnsName: mail.example.com, recordType: MX, targets: [10 mx.example.net]}
  - {dnsName: mail.example.com, recordType: TXT, targets: [v=spf1 -all]}
