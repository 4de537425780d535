# Generated from kinds/cache_rule.toml (sha256 565ef23aef0b13212ae8f10fbc01f2189a2bfd33aa39885f88ab091c0ed1b6b9) by kindgen, do not edit.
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
