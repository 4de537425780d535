# Generated from kinds/dns_publisher.toml (sha256 a22ee396f58c412a9e3d0ebff1b05f932d57aebc1c840c23e13d3102467b8cf9) by kindgen, do not edit.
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
