# Generated from kinds/worker_route.toml (sha256 b2695eea1c5dbdf3beac2c4a2f1c31833526ecb31086da2e07425924124589ee) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: WorkerRoute
metadata:
  name: hello
  namespace: default
spec:
  zoneRef:
    name: example-com
  pattern: hello.example.com/*
  workerScriptRef:
    name: hello
