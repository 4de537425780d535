# Generated from kinds/access_service_token.toml (sha256 e21e9d121a15bec58cec257c715c1f03ee5c7893be69f796c4f8e2dc7d1bd00d) by kindgen, do not edit.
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
