# Generated from kinds/virtual_network.toml (sha256 3e8867d977b8b8c008204a6c825c72a8be7532749d54b128d582cd341aacae00) by kindgen, do not edit.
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
