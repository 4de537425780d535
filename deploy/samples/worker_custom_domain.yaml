# Generated from kinds/worker_custom_domain.toml (sha256 959230657f340035c8f6f993c41805156800a4cb03aaae63d7685ebfae8e775c) by kindgen, do not edit.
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
