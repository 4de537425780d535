# Generated from kinds/r2_custom_domain.toml (sha256 b22297da17f48766e8a4eea5cf1a84e069c0b668034a42cbd431edd7010265a6) by kindgen, do not edit.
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
