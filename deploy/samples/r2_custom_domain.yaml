# Generated from kinds/r2_custom_domain.toml (sha256 bb54dc33a2b048dd80764750e9c37bb0493dc0bbeacaf98aeabb7a7e0941e616) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: R2CustomDomain
metadata:
  name: media
  namespace: default
spec:
  bucketRef:
    name: media
  zoneRef:
    name: example-com
  domain: media.example.com
  enabled: true
  minTLS: "1.2"
