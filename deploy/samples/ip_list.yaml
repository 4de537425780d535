# Generated from kinds/ip_list.toml (sha256 17cf9f9c737174eeeae5204ffccb6e0b336f6174aa3c0b7e068e021840721296) by kindgen, do not edit.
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
  - comment: Berlin
    ip: "192.0.2.0/24"
  - ip: "2001:db8::/48"
