# Generated from kinds/ip_list.toml (sha256 f56a09882c2d50034e8e1cee18f37458d36d66eb390601c3158c705fe4fc25dc) by kindgen, do not edit.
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
