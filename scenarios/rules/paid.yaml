apiVersion: kflare.dev/v1alpha1
kind: OriginRule
metadata: {name: api, namespace: default}
spec:
  zoneRef: {name: example-com}
  expression: http.host eq "api.example.com"
  origin: {host: backend.example.com}
  hostHeader: backend.example.com
  sni: {value: backend.example.com}
---
apiVersion: kflare.dev/v1alpha1
kind: CacheRule
metadata: {name: by-language, namespace: default}
spec:
  zoneRef: {name: example-com}
  expression: "true"
  cache: true
  cacheKey: {customKey: {queryString: {include: {list: [page, lang]}}, header: {include: [x-version]}, user: {lang: true}}}
---
apiVersion: kflare.dev/v1alpha1
kind: RateLimitRule
metadata: {name: cost, namespace: default}
spec:
  zoneRef: {name: example-com}
  action: block
  expression: "true"
  ratelimit: {characteristics: [cf.colo.id, ip.src], period: 60, scorePerPeriod: 400, scoreResponseHeaderName: x-cost, mitigationTimeout: 600}
---
apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {name: regex, namespace: default}
spec:
  zoneRef: {name: example-com}
  action: block
  expression: 'http.request.uri.path matches r"^/api/v[0-9]+\.json$"'
