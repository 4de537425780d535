# Generated from kinds/pages_domain.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: PagesDomain
metadata:
  name: handbook
  namespace: default
spec:
  projectRef:
    name: handbook
  name: handbook.example.com
