# Generated from kinds/queue.toml (sha256 1e93c17a40c4d47012aecb70604fc4914aa988425daff512417a42615733a046) by kindgen, do not edit.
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
