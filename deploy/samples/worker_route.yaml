# Generated from kinds/worker_route.toml (sha256 2e64507cd5e73baa1a64772a2f9436759e0f2267430472df7989325358ac7e96) by kindgen, do not edit.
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
