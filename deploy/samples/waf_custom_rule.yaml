# Generated from kinds/waf_custom_rule.toml (sha256 6e56e0517817f30235d92a8f44c64d1cc8baf46e2a0caccafb8a0069c408a6db) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata:
  name: exempt-office
  namespace: default
spec:
  zoneRef:
    name: example-com
  description: Do not rate limit the office
  expression: ip.src in $office
  priority: 10
  action: skip
  phases:
  - http_ratelimit
---
apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata:
  name: block-secret-files
  namespace: default
spec:
  zoneRef:
    name: example-com
  description: Block scans for leaked secrets
  expression: http.request.uri.path in {"/.env" "/.git/config"}
  priority: 20
  action: block
