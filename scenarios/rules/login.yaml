apiVersion: kflare.dev/v1alpha1
kind: RateLimitRule
metadata: {name: login, namespace: default}
spec:
  zoneRef: {name: example-com}
  action: block
  expression: http.request.uri.path eq "/login"
  ratelimit: {characteristics: [cf.colo.id, ip.src], period: 60, requestsPerPeriod: 20, mitigationTimeout: 3600, requestsToOrigin: false}
