# Generated from kinds/zone_settings.toml (sha256 170f2ca7efdb37aa14f2147bb9bf4cb87b2f8f7cbce364987b6399db7e166ba3) by kindgen, do not edit.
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
