# Generated from kinds/access_identity_provider.toml (sha256 e35efbfb11838b5aa418e37043615bd2a0f9e3803d0246530dd495f2195b07f8) by kindgen, do not edit.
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
