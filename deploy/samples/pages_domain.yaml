# Generated from kinds/pages_domain.toml (sha256 8a13056f8bb3c05c629586cf85f929fa28282e7a331640872d5d11963bfdefb6) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: PagesDomain
metadata:
  name: handbook
  namespace: default
spec:
  projectRef:
    name: handbook
  name: handbook.example.com
