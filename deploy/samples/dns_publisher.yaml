# Generated from kinds/dns_publisher.toml (sha256 23f653b2fc7b8ac3c81333ef1c5fef95f830824279310b0f47b09de7284d151b) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: DNSPublisher
metadata:
  name: load-balancers
spec:
  accountRef:
    name: main
  sources:
    services: {}
  registry:
    ownerID: production
    prefix: k8s.%{record_type}.
  policy: Sync
  domains:
  - example.com
