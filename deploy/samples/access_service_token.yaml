# Generated from kinds/access_service_token.toml (sha256 dcddaabd8ec25500303ce74ace499be3d7c7d34680180e4b66a4bb92412e6398) by kindgen, do not edit.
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
