# Generated from kinds/worker_route.toml (sha256 36eafb64da987a8345b5503f9a83178fb882e4bc45c1065b4a984d7ce10ae434) by kindgen, do not edit.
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
