# Generated from kinds/queue.toml (sha256 3434f80adca6b97e3da1591b9eb49e7fc9b45698d0fa1c07452362f310c230f4) by kindgen, do not edit.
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
