# Generated from kinds/origin_rule.toml (sha256 3d2f9d06d0e22f572156a86ff94ae10a82de0c565d488727ec4b2ca06ab016d6) by kindgen, do not edit.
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
