# Generated from kinds/cache_rule.toml (sha256 51df7616153879ecee9505c9b293a021a45199b9f9b45101009bd23860103775) by kindgen, do not edit.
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
