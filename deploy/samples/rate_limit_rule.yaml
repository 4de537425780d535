# Generated from kinds/rate_limit_rule.toml (sha256 2df0d37d1dbab5a9dab6d998ab6eda7fdf785ae8d4d20e0fd22dba688f60c47e) by kindgen, do not edit.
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
