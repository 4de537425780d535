apiVersion: kflare.dev/v1alpha1
kind: ManagedTransform
metadata: {name: headers, namespace: apps}
spec:
  zoneRef: {name: example-com}
  managedResponseHeaders: [{id: add_security_headers, enabled: true}]
