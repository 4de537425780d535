apiVersion: kflare.dev/v1alpha1
kind: RateLimitRule
metadata: {name: login, namespace: default}
spec:
  zoneRef: {name: example-com}
  action: block
  expression: 'http.request.uri.path eq "/login"'
  ratelimit: {characteristics: [cf.colo.id, ip.src], period: 10, requestsPerPeriod: 20, mitigationTimeout: 10}
---
apiVersion: kflare.dev/v1alpha1
kind: TransformRule
metadata: {name: rewrite, namespace: default}
spec: {zoneRef: {name: example-com}, type: urlRewrite, expression: "true", uri: {path: {value: /index.html}}}
---
apiVersion: kflare.dev/v1alpha1
kind: RedirectRule
metadata: {name: old, namespace: default}
spec: {zoneRef: {name: example-com}, expression: "true", fromValue: {targetURL: {value: "https://example.org/"}}}
---
apiVersion: kflare.dev/v1alpha1
kind: CacheRule
metadata: {name: all, namespace: default}
spec: {zoneRef: {name: example-com}, expression: "true", cache: true}
---
apiVersion: kflare.dev/v1alpha1
kind: ConfigurationRule
metadata: {name: strict, namespace: default}
spec: {zoneRef: {name: example-com}, expression: "true", ssl: strict}
---
apiVersion: kflare.dev/v1alpha1
kind: OriginRule
metadata: {name: port, namespace: default}
spec: {zoneRef: {name: example-com}, expression: "true", origin: {port: 8443}}
---
apiVersion: kflare.dev/v1alpha1
kind: CompressionRule
metadata: {name: gzip, namespace: default}
spec: {zoneRef: {name: example-com}, expression: "true", algorithms: [{name: gzip}]}
---
apiVersion: kflare.dev/v1alpha1
kind: ManagedRulesetException
metadata: {name: scanner, namespace: default}
spec: {zoneRef: {name: example-com}, expression: "true", ruleset: current}
---
apiVersion: kflare.dev/v1alpha1
kind: CacheResponseRule
metadata: {name: no-etags, namespace: default}
spec: {zoneRef: {name: example-com}, expression: "true", action: set_cache_settings, stripEtags: true}
---
apiVersion: kflare.dev/v1alpha1
kind: CustomErrorRule
metadata: {name: outage, namespace: default}
spec: {zoneRef: {name: example-com}, expression: "true", content: Sorry}
---
apiVersion: kflare.dev/v1alpha1
kind: LogFieldsRule
metadata: {name: cart, namespace: default}
spec: {zoneRef: {name: example-com}, expression: "true", cookieFields: [{name: cart}]}
