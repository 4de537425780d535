# Generated from kinds/rate_limit_rule.toml (sha256 b5247efd9dbb7f03775b9e88340e7938b8ac6b4a10172eecceb52afee0f79405) by kindgen, do not edit.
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
