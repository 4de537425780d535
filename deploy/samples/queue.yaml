# Generated from kinds/queue.toml (sha256 67a0939f71f3fbf3ee8b56effae3ad8339639ebdd27e601ceecc388e51079715) by kindgen, do not edit.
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
