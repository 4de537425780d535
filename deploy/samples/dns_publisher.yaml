# Generated from kinds/dns_publisher.toml (sha256 0eba28022b40bed5eceac9acf3f356cd80afe9fbb2336cd42fc984dd239652ce) by kindgen, do not edit.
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
