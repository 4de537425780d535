# Generated from kinds/worker_custom_domain.toml (sha256 01287abc6ae32f4f3745b1e2bd82d263e3c53d1f95db24108ac4ad512c19966a) by kindgen, do not edit.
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
