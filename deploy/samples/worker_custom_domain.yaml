# Generated from kinds/worker_custom_domain.toml (sha256 fea6881cf63feb3951194c98ab6156587cd95a89974c9116b3f9651e1533f3fd) by kindgen, do not edit.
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
