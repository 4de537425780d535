---
apiVersion: kflare.dev/v1alpha1
kind: AccessServiceToken
metadata:
  name: deploy
  namespace: old
spec:
  accountRef:
    name: main
  name: deploy
---
apiVersion: kflare.dev/v1alpha1
kind: CacheRule
metadata:
  name: static-files
  namespace: old
spec:
  zoneRef:
    name: example-com
  description: Cache static files for an hour
  expression: http.host eq "static.example.com"
  cache: true
  edgeTTL:
    mode: override_origin
    default: 3600
  browserTTL:
    mode: respect_origin
---
apiVersion: v1
kind: Namespace
metadata:
  name: old
---
apiVersion: v1
kind: Secret
metadata:
  name: cloudflare-token
  namespace: old
type: Opaque
stringData:
  CF_API_TOKEN: replace-with-an-API-token-of-your-account
---
apiVersion: kflare.dev/v1alpha1
kind: CloudflareAccount
metadata:
  name: main
spec:
  accountID: "0123456789abcdef0123456789abcdef"
  tokenSecretRef:
    name: cloudflare-token
    namespace: old
---
apiVersion: kflare.dev/v1alpha1
kind: ConfigurationRule
metadata:
  name: plain-docs
  namespace: old
spec:
  zoneRef:
    name: example-com
  description: Serve the documentation unchanged
  expression: http.host eq "docs.example.com"
  emailObfuscation: false
  rocketLoader: false
---
apiVersion: kflare.dev/v1alpha1
kind: D1Database
metadata:
  name: orders
  namespace: old
spec:
  accountRef:
    name: main
  name: orders
  primaryLocationHint: weur
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: www
  namespace: old
spec:
  zoneRef:
    name: example-com
  name: www
  type: A
  content: "192.0.2.10"
  proxied: true
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: mail
  namespace: old
spec:
  zoneRef:
    name: example-com
  name: "@"
  type: MX
  content: mail.example.com
  ttl: 3600
  priority: 10
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: sip
  namespace: old
spec:
  zoneRef:
    name: example-com
  name: _sip._tcp
  type: SRV
  data:
    port: 5060
    priority: 10
    target: sip.example.com
    weight: 5
---
apiVersion: kflare.dev/v1alpha1
kind: IPList
metadata:
  name: office
  namespace: old
spec:
  accountRef:
    name: main
  name: office
  description: Office networks
  items:
  - ip: "192.0.2.0/24"
    comment: Berlin
  - ip: "2001:db8::/48"
---
apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata:
  name: sessions
  namespace: old
spec:
  accountRef:
    name: main
  title: sessions
---
apiVersion: kflare.dev/v1alpha1
kind: ManagedRuleset
metadata:
  name: free-managed-ruleset
  namespace: old
spec:
  zoneRef:
    name: example-com
  description: Cloudflare Free Managed Ruleset
  expression: "true"
  id: "77454fe2d30c4220b5701f6fdfb893ba"
---
apiVersion: kflare.dev/v1alpha1
kind: ManagedTransform
metadata:
  name: example-com
  namespace: old
spec:
  zoneRef:
    name: example-com
  managedRequestHeaders:
  - id: add_visitor_location_headers
    enabled: true
  managedResponseHeaders:
  - id: remove_x-powered-by_header
    enabled: true
---
apiVersion: kflare.dev/v1alpha1
kind: OriginRule
metadata:
  name: preview-port
  namespace: old
spec:
  zoneRef:
    name: example-com
  description: The preview server listens on port 8443
  expression: http.host eq "preview.example.com"
  origin:
    port: 8443
---
apiVersion: kflare.dev/v1alpha1
kind: Queue
metadata:
  name: jobs
  namespace: old
spec:
  accountRef:
    name: main
  name: jobs
  deliveryDelay: 5
---
apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata:
  name: media
  namespace: old
spec:
  accountRef:
    name: main
  name: media
  locationHint: weur
---
apiVersion: kflare.dev/v1alpha1
kind: RateLimitRule
metadata:
  name: login
  namespace: old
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
---
apiVersion: kflare.dev/v1alpha1
kind: RedirectRule
metadata:
  name: old-blog
  namespace: old
spec:
  zoneRef:
    name: example-com
  description: The blog has moved
  expression: http.request.uri.path eq "/old-blog"
  fromValue:
    targetURL:
      value: https://example.com/blog
    statusCode: 302
    preserveQueryString: true
---
apiVersion: kflare.dev/v1alpha1
kind: TransformRule
metadata:
  name: security-txt
  namespace: old
spec:
  zoneRef:
    name: example-com
  description: Serve security.txt at its older path too
  expression: http.request.uri.path eq "/security.txt"
  type: urlRewrite
  uri:
    path:
      value: /.well-known/security.txt
---
apiVersion: kflare.dev/v1alpha1
kind: TransformRule
metadata:
  name: visitor-country
  namespace: old
spec:
  zoneRef:
    name: example-com
  description: Tell the app the visitor's country
  expression: http.host eq "app.example.com"
  type: requestHeaders
  headers:
  - name: X-Visitor-Country
    operation: set
    expression: ip.src.country
---
apiVersion: kflare.dev/v1alpha1
kind: TransformRule
metadata:
  name: noindex-staging
  namespace: old
spec:
  zoneRef:
    name: example-com
  description: Keep staging out of search engines
  expression: http.host eq "staging.example.com"
  type: responseHeaders
  headers:
  - name: X-Robots-Tag
    operation: set
    value: noindex
---
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata:
  name: edge
  namespace: old
spec:
  name: edge
  accountRef:
    name: main
---
apiVersion: kflare.dev/v1alpha1
kind: TunnelConfiguration
metadata:
  name: edge
  namespace: old
spec:
  tunnelRef:
    name: edge
  ingress:
  - hostname: app.example.com
    service: http://app.default.svc:80
---
apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata:
  name: exempt-office
  namespace: old
spec:
  zoneRef:
    name: example-com
  description: Do not rate limit the office
  expression: ip.src in $office
  priority: 10
  action: skip
  phases:
  - http_ratelimit
---
apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata:
  name: block-secret-files
  namespace: old
spec:
  zoneRef:
    name: example-com
  description: Block scans for leaked secrets
  expression: http.request.uri.path in {"/.env" "/.git/config"}
  priority: 20
  action: block
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerRoute
metadata:
  name: hello
  namespace: old
spec:
  zoneRef:
    name: example-com
  pattern: hello.example.com/*
  workerScriptRef:
    name: hello
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: counter
  namespace: old
data:
  index.js: |
    import banner from "./banner.txt";
    export default {
      async fetch(request, env) {
        if (request.headers.get("x-api-key") !== env.API_KEY) return new Response("Forbidden", { status: 403 });
        const visits = Number(await env.SESSIONS.get("visits")) + 1;
        await env.SESSIONS.put("visits", String(visits));
        return new Response(`${banner} ${visits}`);
      },
      async scheduled(event, env) {
        await env.SESSIONS.delete("visits");
      },
    };
  banner.txt: "Visits today:"
---
apiVersion: v1
kind: Secret
metadata:
  name: counter
  namespace: old
stringData:
  api-key: replace-with-a-random-key
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata:
  name: counter
  namespace: old
spec:
  accountRef:
    name: main
  name: counter
  scriptConfigMapRef:
    name: counter
    key: index.js
  modules:
  - key: banner.txt
  compatibilityDate: "2025-09-01"
  bindings:
  - name: API_KEY
    secretKeyRef:
      name: counter
      key: api-key
  - name: SESSIONS
    kvNamespaceRef:
      name: sessions
  - name: MEDIA
    r2BucketRef:
      name: media
  - name: ORDERS
    d1DatabaseRef:
      name: orders
  - name: JOBS
    queueRef:
      name: jobs
  crons:
  - "0 0 * * *"
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata:
  name: hello
  namespace: old
spec:
  accountRef:
    name: main
  name: hello
  script: "export default { fetch: (request, env) => new Response(env.GREETING) };"
  compatibilityDate: "2025-09-01"
  bindings:
  - name: GREETING
    plainText: Hello from kflare
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  namespace: old
spec:
  name: example.com
  accountRef:
    name: main
