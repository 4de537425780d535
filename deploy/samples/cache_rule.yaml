# Generated from kinds/cache_rule.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: CacheRule
metadata:
  name: static-files
  namespace: default
spec:
  zoneRef:
    name: example-com
  description: Cache static files for an hour
  expression: http.host eq "static.example.com"
  cache: true
  edgeTTL:
    mode: override_origin
    default: 3600
  browserTTL:
    mode: respect_origin
