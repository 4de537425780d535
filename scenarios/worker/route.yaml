apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example
spec:
  accountRef: {name: main}
  name: example.com
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerRoute
metadata:
  name: api
spec:
  zoneRef: {name: example}
  pattern: api.example.com/*
  workerScriptRef: {name: api}
