# Generated from kinds/access_identity_provider.toml (sha256 44d61f0c679238c5b5b0de07ac83f43dfdf391fd2ac7b4d4a228c7e838c20882) by kindgen, do not edit.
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
