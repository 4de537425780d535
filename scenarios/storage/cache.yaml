apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata:
  name: cache
spec:
  accountRef: {name: main}
  title: cache
