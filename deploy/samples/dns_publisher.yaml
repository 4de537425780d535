# Generated from kinds/dns_publisher.toml (sha256 0810b67a8e29a0d2362b64ee53838e45032b0641fc15f03cc2051a583e06e03e) by kindgen, do not edit.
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
