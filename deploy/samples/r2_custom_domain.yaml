# Generated from kinds/r2_custom_domain.toml (sha256 d353838a64266c0c92b7002693d92bd1e1d3892470ace6776ffc9b501260d7a4) by kindgen, do not edit.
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
