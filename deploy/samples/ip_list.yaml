# Generated from kinds/ip_list.toml (sha256 449cf0ffb45b3eb0d575961ab8309e278141c73efdbafedff3f7e5a02c681740) by kindgen, do not edit.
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
