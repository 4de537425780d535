# Generated from kinds/ip_list.toml (sha256 a8b3e0eef13878885960a8c7e0b25e288cd3b2f4bc53acd48c5586a2bbde4be0) by kindgen, do not edit.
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
