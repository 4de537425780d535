# Generated from kinds/worker_custom_domain.toml by kindgen, do not edit.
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
