# Generated from kinds/zone_settings.toml by kindgen, do not edit.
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
