# Generated from kinds/dns_publisher.toml (sha256 5e21adffd50dd72c30853850fdeea3cd614b7d4904cea24e4f38a4b67c7eb068) by kindgen, do not edit.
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
