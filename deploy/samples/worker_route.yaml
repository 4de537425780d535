# Generated from kinds/worker_route.toml (sha256 d27cd3342294ed820b9950f904488dc1440c7ac10d2e3ce7f59d935108e45f90) by kindgen, do not edit.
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
