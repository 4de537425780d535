# Generated from kinds/access_service_token.toml (sha256 021492b2f04aefe087f7be1db9d27d3699a0665dfa4c098ad7e762d0af1ed2cc) by kindgen, do not edit.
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
