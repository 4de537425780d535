# Generated from kinds/worker_route.toml (sha256 cc36f0c3289eb05f89c555cbf61e63ae6b476ded65c1da6b2b0f70082875d8f5) by kindgen, do not edit.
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
