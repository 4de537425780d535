# Generated from kinds/access_service_token.toml (sha256 32370825b3425fe26eb79633c051afeb69afc6357cba28ddcba41a41aa118d7a) by kindgen, do not edit.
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
