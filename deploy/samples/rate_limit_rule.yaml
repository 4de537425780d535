# Generated from kinds/rate_limit_rule.toml (sha256 69704914a731ce94670ea781d99470a68af9e2512e7ebb8ad2711dec2b75a3a3) by kindgen, do not edit.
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
