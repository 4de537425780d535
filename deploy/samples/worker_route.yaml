# Generated from kinds/worker_route.toml (sha256 be4e813c33e59f454a4b1b6170007882fd22b14d13be6ffe265aea214d59835a) by kindgen, do not edit.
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
