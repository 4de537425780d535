# Generated from kinds/queue.toml (sha256 9fd74e152771f299956648592c07b8e6816a730171e7b7cdea099766f67d0676) by kindgen, do not edit.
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
