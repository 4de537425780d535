# Generated from kinds/configuration_rule.toml (sha256 1c5a52a6f5146eea7874a3100dbe6395c1677ebf9f446fe4cc73d204e72f91f8) by kindgen, do not edit.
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
