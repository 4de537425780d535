apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {name: trusted, namespace: default}
spec:
  zoneRef: {name: example-com}
  action: skip
  expression: ip.src in {192.0.2.0/24}
  phases: [http_ratelimit]
  products: [waf, bic]
  ruleset: current
---
apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {name: quoted, namespace: default}
spec:
  zoneRef: {name: example-com}
  action: block
  expression: "http.user_agent contains \"a\\\"b\" "
---
apiVersion: kflare.dev/v1alpha1
kind: TransformRule
metadata: {name: strip, namespace: default}
spec:
  zoneRef: {name: example-com}
  type: responseHeaders
  expression: "true"
  headers: [{name: B, operation: remove}, {name: A, operation: remove}, {name: aa_2, operation: remove}, {name: aa-1, operation: remove}]
---
apiVersion: kflare.dev/v1alpha1
kind: TransformRule
metadata: {name: no-query, namespace: default}
spec:
  zoneRef: {name: example-com}
  type: urlRewrite
  expression: "true"
  uri: {query: {value: ""}}
---
apiVersion: kflare.dev/v1alpha1
kind: CacheRule
metadata: {name: api, namespace: default}
spec:
  zoneRef: {name: example-com}
  expression: http.host eq "api.example.com"
  cache: false
  browserTTL: {mode: respect_origin}
---
apiVersion: kflare.dev/v1alpha1
kind: RedirectRule
metadata: {name: home, namespace: default}
spec:
  zoneRef: {name: example-com}
  expression: "true"
  fromValue: {targetURL: {value: "https://example.com"}, statusCode: 301, preserveQueryString: true}
