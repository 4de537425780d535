# Generated from kinds/pages_domain.toml (sha256 9c4552c78fb7267434722789ad55ade7e8eb134abd7bb10f0ee4ebd037f53830) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: PagesDomain
metadata:
  name: handbook
  namespace: default
spec:
  projectRef:
    name: handbook
  name: handbook.example.com
