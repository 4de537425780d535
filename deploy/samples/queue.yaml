# Generated from kinds/queue.toml (sha256 f31de19f8dcc45c75699d7b15d53762b33277b6432dd1fb50819a58978b5032a) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Queue
metadata:
  name: jobs
  namespace: default
spec:
  accountRef:
    name: main
  name: jobs
  deliveryDelay: 5
