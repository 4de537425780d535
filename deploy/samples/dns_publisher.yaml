# Generated from kinds/dns_publisher.toml (sha256 1746aecfb867ec10b628b4f055b1796eca7ede8851141c4b18f2d80de50f53fd) by kindgen, do not edit.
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
