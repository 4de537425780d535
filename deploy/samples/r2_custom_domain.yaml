# Generated from kinds/r2_custom_domain.toml (sha256 d8ab569d151db5483b9d946bea5f82afccdc8bee0a691fa3c7cb5eae8544507c) by kindgen, do not edit.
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
