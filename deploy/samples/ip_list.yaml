# Generated from kinds/ip_list.toml (sha256 995a99596c1ef7ebdca6f1beab897c08711ffb1e15c68854d5784a0b26539b3d) by kindgen, do not edit.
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
