# Generated from kinds/access_identity_provider.toml (sha256 ed91261b09f6f3164a7db2576d249f95cc4b0778f0b7d941d206f2a1186cd0c4) by kindgen, do not edit.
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
