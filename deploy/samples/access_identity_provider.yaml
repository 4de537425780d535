# Generated from kinds/access_identity_provider.toml by kindgen, do not edit.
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
