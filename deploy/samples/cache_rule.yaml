# Generated from kinds/cache_rule.toml (sha256 2bbf14e469767df4df19880549ef4e03bcb41106d7978d643ca919bfe311bdda) by kindgen, do not edit.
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
