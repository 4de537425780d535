apiVersion: kflare.dev/v1alpha1
kind: D1Database
metadata:
  name: orders
spec:
  accountRef: {name: main}
  name: orders2
  readReplication: auto
