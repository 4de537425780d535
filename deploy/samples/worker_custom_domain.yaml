# Generated from kinds/worker_custom_domain.toml (sha256 195d74547cc4a8fff7736a445edb0c7bf5560056d39c06ac08501c60f941a128) by kindgen, do not edit.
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
