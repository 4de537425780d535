# Generated from kinds/ip_list.toml (sha256 0424f93e204238a3e6b1676059efa620179a792df344fb257261d1fff6a902d5) by kindgen, do not edit.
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
