# Generated from kinds/managed_transform.toml (sha256 ec50e1fe33a5ff6a03eb2a8ea315eaa27eb46b8518219832e4832164bf336c2d) by kindgen, do not edit.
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
