# Generated from kinds/dns_publisher.toml (sha256 9eb59053bb0085ea3d98d0fd643d2b1368662854b1a5e378fc2d558943476189) by kindgen, do not edit.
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
