# Generated from kinds/cache_response_rule.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: CacheResponseRule
metadata:
  name: stale-on-error
  namespace: default
spec:
  zoneRef:
    name: example-com
  description: Serve the last good copy while the origin fails
  expression: http.host eq "static.example.com"
  action: set_cache_control
  staleIfError:
    operation: set
    value: 3600
    cloudflareOnly: true
