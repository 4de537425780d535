apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata:
  name: sessions
spec:
  accountRef: {name: main}
  title: sessions
