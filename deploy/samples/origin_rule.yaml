# Generated from kinds/origin_rule.toml (sha256 09b2e47517f895b84a822d4feba04c2542ffd9f32cb17634c3e3b7b2ef151c94) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: OriginRule
metadata:
  name: preview-port
  namespace: default
spec:
  zoneRef:
    name: example-com
  description: The preview server listens on port 8443
  expression: http.host eq "preview.example.com"
  origin:
    port: 8443
