# Generated from kinds/configuration_rule.toml (sha256 23560bc3221ee52c671cc6444e29b5e08a9ca065d6e4aae4ddbb0ffb7eba66d3) by kindgen, do not edit.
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
