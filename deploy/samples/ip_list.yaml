# Generated from kinds/ip_list.toml (sha256 837995e49531831edcc6b2c033c4df7ead652708cb1d2034e05bed30335e28e4) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: IPList
metadata:
  name: office
  namespace: default
spec:
  accountRef:
    name: main
  name: office
  description: Office networks
  items:
  - ip: "192.0.2.0/24"
    comment: Berlin
  - ip: "2001:db8::/48"
