# Generated from kinds/configuration_rule.toml (sha256 6ab2f80789b04eb38f35039e72cb6067d1caa494396473903d215baf3821cd31) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: ConfigurationRule
metadata:
  name: plain-docs
  namespace: default
spec:
  zoneRef:
    name: example-com
  description: Serve the documentation unchanged
  expression: http.host eq "docs.example.com"
  emailObfuscation: false
  rocketLoader: false
