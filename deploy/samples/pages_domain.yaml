# Generated from kinds/pages_domain.toml (sha256 a4abe124bbe7ee47e4ec1fb497d692f97fd5b884b1ef699f18f126a4e83ea4f5) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: PagesDomain
metadata:
  name: handbook
  namespace: default
spec:
  projectRef:
    name: handbook
  name: handbook.example.com
