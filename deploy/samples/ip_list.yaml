# Generated from kinds/ip_list.toml (sha256 3d65c719e2ad3819992f861b9f9b5a82d5028df5e2eb23f7482a6444d2ce546f) by kindgen, do not edit.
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
