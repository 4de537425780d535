# Generated from kinds/virtual_network.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: VirtualNetwork
metadata:
  name: staging
  namespace: default
spec:
  accountRef:
    name: main
  name: staging
  comment: Staging cluster
