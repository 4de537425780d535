# Generated from kinds/ip_list.toml by kindgen, do not edit.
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
  - ip: 192.0.2.0/24
    comment: Berlin
  - ip: 2001:db8::/48
