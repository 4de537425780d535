# Generated from kinds/origin_rule.toml by kindgen, do not edit.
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
