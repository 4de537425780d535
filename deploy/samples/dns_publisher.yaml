# Generated from kinds/dns_publisher.toml (sha256 2e5b2e976033b7aaf385f3e7275992a8a40e69b19ecc9938f5cffb9b345c7ba1) by kindgen, do not edit.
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
