apiVersion: kflare.dev/v1alpha1
kind: ZoneSettings
metadata: {name: example-com}
spec:
  zoneRef: {name: example-com}
  tieredCache: true
  smartTieredCache: true
  argoSmartRouting: true
