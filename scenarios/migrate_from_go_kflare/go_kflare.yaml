apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {"name": "example-com", "finalizers": ["kflare.dev/finalizer"]}
spec: {"accountRef": {"name": "main"}, "name": "example.com", "type": "full"}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {"name": "www", "finalizers": ["kflare.dev/finalizer"]}
spec: {"zoneRef": {"name": "example-com"}, "name": "www.example.com", "type": "A", "content": "192.0.2.10", "proxied": true, "comment": "shop"}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {"name": "spf", "finalizers": ["kflare.dev/finalizer"], "annotations": {"kflare.dev/adopted": "true"}}
spec: {"zoneRef": {"name": "example-com"}, "name": "spf.example.com", "type": "TXT", "content": "v=spf1 -all"}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {"name": "mail", "finalizers": ["kflare.dev/finalizer"]}
spec: {"zoneRef": {"name": "example-com"}, "name": "mail.example.com", "type": "MX", "content": "mx.example.net"}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {"name": "sip", "finalizers": ["kflare.dev/finalizer"]}
spec: {"zoneRef": {"name": "example-com"}, "name": "_sip._tcp.example.com", "type": "SRV", "priority": 1, "data": {"priority": 1, "weight": 5, "port": 5060, "target": "sip.example.net"}}
---
apiVersion: kflare.dev/v1alpha1
kind: TunnelConfiguration
metadata: {"name": "edge", "finalizers": ["kflare.dev/finalizer"]}
spec: {"tunnelRef": {"name": "edge"}, "ingress": [{"hostname": "app.example.com", "service": "http://app:80", "originRequest": {"noTLSVerify": true}}]}
---
apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata: {"name": "cache", "finalizers": ["kflare.dev/finalizer"]}
spec: {"accountRef": {"name": "main"}, "title": "cache"}
---
apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata: {"name": "media", "finalizers": ["kflare.dev/finalizer"]}
spec: {"accountRef": {"name": "main"}, "name": "media"}
---
apiVersion: kflare.dev/v1alpha1
kind: D1Database
metadata: {"name": "orders", "finalizers": ["kflare.dev/finalizer"]}
spec: {"accountRef": {"name": "main"}, "name": "orders"}
---
apiVersion: kflare.dev/v1alpha1
kind: IPList
metadata: {"name": "office", "finalizers": ["kflare.dev/finalizer"]}
spec: {"accountRef": {"name": "main"}, "name": "office", "items": [{"ip": "192.0.2.1/32", "comment": "door"}]}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata: {"name": "api", "finalizers": ["kflare.dev/finalizer"]}
spec: {"accountRef": {"name": "main"}, "name": "api", "script": "export default { fetch() { return new Response(\"hé\\n\") } }\n", "compatibilityDate": "2026-01-01", "compatibilityFlags": ["nodejs_compat"], "bindings": [{"name": "MODE", "plainText": "live"}, {"name": "MEDIA", "r2BucketRef": {"name": "media"}}]}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerRoute
metadata: {"name": "api", "finalizers": ["kflare.dev/finalizer"]}
spec: {"zoneRef": {"name": "example-com"}, "pattern": "api.example.com/*", "workerScriptRef": {"name": "api"}}
---
apiVersion: kflare.dev/v1alpha1
kind: ManagedTransform
metadata: {"name": "headers", "finalizers": ["kflare.dev/finalizer"]}
spec: {"zoneRef": {"name": "example-com"}, "managedRequestHeaders": [{"id": "add_visitor_location_headers", "enabled": true}]}
---
apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {"name": "rule", "finalizers": ["kflare.dev/finalizer"]}
spec: {"zoneRef": {"name": "example-com"}, "expression": "http.request.uri.path eq \"/a\"", "action": "block"}
---
apiVersion: kflare.dev/v1alpha1
kind: RateLimitRule
metadata: {"name": "rule", "finalizers": ["kflare.dev/finalizer"]}
spec: {"zoneRef": {"name": "example-com"}, "expression": "http.request.uri.path eq \"/a\"", "action": "block", "ratelimit": {"characteristics": ["ip.src", "cf.colo.id"], "period": 10, "requestsPerPeriod": 5, "mitigationTimeout": 10}}
---
apiVersion: kflare.dev/v1alpha1
kind: ManagedRuleset
metadata: {"name": "rule", "finalizers": ["kflare.dev/finalizer"]}
spec: {"zoneRef": {"name": "example-com"}, "expression": "true", "id": "77454fe2d30c4220b5701f6fdfb893ba"}
---
apiVersion: kflare.dev/v1alpha1
kind: TransformRule
metadata: {"name": "rule", "finalizers": ["kflare.dev/finalizer"]}
spec: {"zoneRef": {"name": "example-com"}, "expression": "http.request.uri.path eq \"/a\"", "type": "urlRewrite", "uri": {"path": {"value": "/new"}}}
---
apiVersion: kflare.dev/v1alpha1
kind: RedirectRule
metadata: {"name": "rule", "finalizers": ["kflare.dev/finalizer"]}
spec: {"zoneRef": {"name": "example-com"}, "expression": "http.request.uri.path eq \"/a\"", "fromValue": {"targetURL": {"value": "https://example.net/"}}}
---
apiVersion: kflare.dev/v1alpha1
kind: OriginRule
metadata: {"name": "rule", "finalizers": ["kflare.dev/finalizer"]}
spec: {"zoneRef": {"name": "example-com"}, "expression": "http.request.uri.path eq \"/a\"", "origin": {"port": 8443}}
---
apiVersion: kflare.dev/v1alpha1
kind: CacheRule
metadata: {"name": "rule", "finalizers": ["kflare.dev/finalizer"]}
spec: {"zoneRef": {"name": "example-com"}, "expression": "http.request.uri.path eq \"/a\"", "cache": true}
---
apiVersion: kflare.dev/v1alpha1
kind: ConfigurationRule
metadata: {"name": "rule", "finalizers": ["kflare.dev/finalizer"]}
spec: {"zoneRef": {"name": "example-com"}, "expression": "http.request.uri.path eq \"/a\"", "bic": false}
