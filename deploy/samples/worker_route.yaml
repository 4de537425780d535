# Generated from kinds/worker_route.toml (sha256 ec4c829f73b2d331fa93ddb123b6d72d3e3b0d03b59906efaba2ff3d9e45707e) by kindgen, do not edit.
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
