apiVersion: kflare.dev/v1alpha1
kind: ManagedTransform
metadata: {name: headers, namespace: default}
spec:
  zoneRef: {name: example-com}
  managedRequestHeaders: [{id: add_visitor_location_headers, enabled: true}]
