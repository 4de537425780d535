# Generated from kinds/queue.toml (sha256 7fff9414ac974384b1d15dffbe1b27ebe08dabeecbe1d7a9970108f93a5c0398) by kindgen, do not edit.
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
