# Generated from kinds/zone_settings.toml (sha256 e7bee12e0a59186bf01a14643ea08c14ef4bdc1cf108359d003d06e364e170a2) by kindgen, do not edit.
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
