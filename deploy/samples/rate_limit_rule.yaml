# Generated from kinds/rate_limit_rule.toml (sha256 7ceb02d4486e1e81b103bae9f793d6a0d203ef3854c3e860892f4a8797ad6c59) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: RateLimitRule
metadata:
  name: login
  namespace: default
spec:
  zoneRef:
    name: example-com
  description: Slow down password guessing
  expression: http.request.uri.path eq "/login"
  action: block
  ratelimit:
    characteristics:
    - cf.colo.id
    - ip.src
    period: 10
    requestsPerPeriod: 50
    mitigationTimeout: 10
