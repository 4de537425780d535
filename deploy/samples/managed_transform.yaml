# Generated from kinds/managed_transform.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: ManagedTransform
metadata:
  name: example-com
  namespace: default
spec:
  zoneRef:
    name: example-com
  managedRequestHeaders:
  - id: add_visitor_location_headers
    enabled: true
  managedResponseHeaders:
  - id: remove_x-powered-by_header
    enabled: true
