# Generated from kinds/access_service_token.toml (sha256 51e1003e9b8cd8c0503575412d46b6b458a492628fe9b17ee1a72a207e6f783d) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: AccessServiceToken
metadata:
  name: ci
  namespace: default
spec:
  accountRef:
    name: main
  name: ci
  duration: "8760h"
