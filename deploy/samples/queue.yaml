# Generated from kinds/queue.toml (sha256 5173caeb8274670362586c01d7c91427eff120f6b1b41b4cd67f9192919db0dc) by kindgen, do not edit.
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
