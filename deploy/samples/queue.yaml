# Generated from kinds/queue.toml (sha256 52c11614c003e88754435f57cb22f2e880fef0dd1c9bfeb6efc081f3247a7f74) by kindgen, do not edit.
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
