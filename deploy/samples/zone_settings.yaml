# Generated from kinds/zone_settings.toml (sha256 6dcdad6a3294c63a70eb0085da40d776018421d061aea01150c72ad0ae5054f6) by kindgen, do not edit.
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
