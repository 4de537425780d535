# Generated from kinds/waf_custom_rule.toml by kindgen, do not edit.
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
