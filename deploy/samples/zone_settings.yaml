# Generated from kinds/zone_settings.toml (sha256 8b624625e064bffe9045a0d67f3fd56aadbbcfb07fad1461acd3298107d36321) by kindgen, do not edit.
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
