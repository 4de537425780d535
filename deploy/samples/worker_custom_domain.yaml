# Generated from kinds/worker_custom_domain.toml (sha256 3d49626725390e1c011ac59ec53988e6c963e1a1161e98e6b84f1cae5c92bf81) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: WorkerCustomDomain
metadata:
  name: greetings
  namespace: default
spec:
  zoneRef:
    name: example-com
  hostname: greetings.example.com
  workerScriptRef:
    name: hello
