# Generated from kinds/managed_transform.toml (sha256 434f6a0a843fd51ad1abff1f9fb03a221bbb9166b16c5bce528d915ba783428a) by kindgen, do not edit.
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
