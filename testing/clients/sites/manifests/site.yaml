apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata: {name: site}
spec:
  accountRef: {name: main}
  name: site
  jurisdiction: eu
  cors:
  - {id: web, allowed: {methods: [GET], origins: ["https://site.example"]}, exposeHeaders: [etag], maxAgeSeconds: 60}
  lifecycle:
  - {id: tmp, enabled: true, conditions: {prefix: tmp/}, deleteObjectsTransition: {condition: {type: Age, maxAge: 86400}}}
---
apiVersion: kflare.dev/v1alpha1
kind: R2CustomDomain
metadata: {name: site}
spec:
  zoneRef: {name: site}
  bucketRef: {name: site}
  domain: files.site.example
  enabled: true
  minTLS: "1.3"
---
apiVersion: kflare.dev/v1alpha1
kind: PagesProject
metadata: {name: site}
spec:
  accountRef: {name: main}
  name: site
  productionBranch: live
  buildConfig: {buildCommand: make, destinationDir: public}
  production:
    compatibilityFlags: [nodejs_compat]
    bindings:
    - {name: STAGE, plainText: live}
    - {name: SESSIONS, kvNamespaceRef: {name: sessions}}
    - {name: FILES, r2BucketRef: {name: site}}
---
apiVersion: kflare.dev/v1alpha1
kind: PagesDomain
metadata: {name: site}
spec:
  projectRef: {name: site}
  name: www.site.example
---
apiVersion: kflare.dev/v1alpha1
kind: EmailRoutingAddress
metadata: {name: site}
spec:
  accountRef: {name: main}
  email: ada@example.net
---
apiVersion: kflare.dev/v1alpha1
kind: EmailRoutingRule
metadata: {name: site}
spec:
  zoneRef: {name: site}
  address: sales@site.example
  name: Sales
  priority: 3
  actions: [{type: forward, addressRef: {name: owner}}]
---
apiVersion: kflare.dev/v1alpha1
kind: BulkRedirectList
metadata: {name: site}
spec:
  accountRef: {name: main}
  name: site
  defaults: {preserveQueryString: true}
  items: [{sourceURL: site.example/old, targetURL: "https://site.example/new", statusCode: 308, subpathMatching: true}]
---
apiVersion: kflare.dev/v1alpha1
kind: BulkRedirectRule
metadata: {name: site}
spec:
  accountRef: {name: main}
  description: Site
  listName: site
