# Generated from kinds/pages_domain.toml (sha256 1d7f3d77732a2e0adea0661552f166293de75b69efd70d5ac9d1a5b4ef20c3e2) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: PagesDomain
metadata:
  name: handbook
  namespace: default
spec:
  projectRef:
    name: handbook
  name: handbook.example.com
