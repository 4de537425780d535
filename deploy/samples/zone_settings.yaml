# Generated from kinds/zone_settings.toml (sha256 f2ee079c9e0bd15017cb2b0ba796f6e05268bf8d51d8b4445d918155b629b812) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: ZoneSettings
metadata:
  name: example-com
  namespace: default
spec:
  zoneRef:
    name: example-com
  ssl: strict
  alwaysUseHTTPS: true
  minTLSVersion: "1.2"
