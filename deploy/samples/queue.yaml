# Generated from kinds/queue.toml (sha256 2d81453c1533e12bee629525da4fe8eb5a181933f0ac88808a8f9c04234cedb5) by kindgen, do not edit.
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
