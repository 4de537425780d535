# Generated from kinds/r2_custom_domain.toml (sha256 6fe32f87f563e49f39d1b2248f212db0695092e149afa9ba3ad2b0484d8339e9) by kindgen, do not edit.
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
