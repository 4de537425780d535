# Generated from kinds/queue.toml (sha256 f8a151c3b38ea59876b3f5554669942b71a1a441a22085399ba5d2eb4607b550) by kindgen, do not edit.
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
