apiVersion: v1
kind: Secret
metadata: {name: t2, namespace: kflare-system}
stringData: {CF_API_TOKEN: anotherTokenThatNoOutputMayEverShow00000}
---
{"apiVersion":"kflare.dev/v1alpha1","kind":"CloudflareAccount","metadata":{"name":"second"},"spec":{"accountID":"0123456789abcdef0123456789abcdef","tokenSecretRef":{"name":"t2","namespace":"kflare-system"}}}
---
apiVersion: v1
kind: Namespace
metadata: {name: apps}
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com, namespace: apps, annotations: {kflare.dev/adoption-policy: adopt}}
spec:
  name: example.com
  accountRef: {name: second}
