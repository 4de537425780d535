# Generated from kinds/cache_response_rule.toml (sha256 e42b714c44762377d8010a9582d87e773756602fd65939eed70dce06443c712c) by kindgen, do not edit.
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
