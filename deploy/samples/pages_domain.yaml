# Generated from kinds/pages_domain.toml (sha256 259864e32826c24651bb9067948873c87c916753cde9eb864b717b0efd2db3b9) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: PagesDomain
metadata:
  name: handbook
  namespace: default
spec:
  projectRef:
    name: handbook
  name: handbook.example.com
