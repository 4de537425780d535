# Generated from kinds/access_service_token.toml (sha256 8213b9eb8158feee30157bd017d6b0e8be81af9627c4c015ced9feadec4262c8) by kindgen, do not edit.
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
