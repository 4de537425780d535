apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: help}
spec: {zoneRef: {name: example-com}, name: help, type: CNAME, content: desk.example.net, proxied: true}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: www}
spec: {zoneRef: {name: example-com}, name: www, type: CNAME, content: shop.example.com, proxied: true}
---
apiVersion: kflare.dev/v1alpha1
kind: PagesProject
metadata: {name: site}
spec: {accountRef: {name: main}, name: site, productionBranch: main}
---
apiVersion: kflare.dev/v1alpha1
kind: PagesDomain
metadata: {name: site}
spec: {projectRef: {name: site}, name: site.example.com}
