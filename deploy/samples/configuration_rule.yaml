# Generated from kinds/configuration_rule.toml (sha256 a972bdc2c67e8813a13552e46c3d91705455a51457ec92c5d1e9cf4d1de559a3) by kindgen, do not edit.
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
