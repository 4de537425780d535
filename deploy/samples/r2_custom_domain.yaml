# Generated from kinds/r2_custom_domain.toml (sha256 16b9e9a09688a7d1a042c7103147f4e2f9f653acaad218794abb68dd12a774ad) by kindgen, do not edit.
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
