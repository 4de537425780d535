# Generated from kinds/access_identity_provider.toml (sha256 421eb6c8bac1a8859a3d99d2a6b1a4a9bf13634894dac36df1ac47b6c3b17543) by kindgen, do not edit.
apiVersion: v1
kind: Secret
metadata:
  name: github-oauth
  namespace: default
stringData:
  client-secret: replace-with-the-client-secret
---
apiVersion: kflare.dev/v1alpha1
kind: AccessIdentityProvider
metadata:
  name: github
  namespace: default
spec:
  accountRef:
    name: main
  name: GitHub
  type: github
  config:
    clientID: example-client-id
  clientSecretRef:
    name: github-oauth
    key: client-secret
---
apiVersion: kflare.dev/v1alpha1
kind: AccessIdentityProvider
metadata:
  name: pin
  namespace: default
spec:
  accountRef:
    name: main
  name: PIN
  type: onetimepin
