apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: shop, namespace: team}
spec: {accountRef: {name: main}, domain: shop.example.com/admin}
---
apiVersion: kflare.dev/v1alpha1
kind: PagesProject
metadata: {name: site, namespace: team}
spec: {accountRef: {name: main}, name: site, productionBranch: main}
---
apiVersion: kflare.dev/v1alpha1
kind: PagesDomain
metadata: {name: site, namespace: team}
spec: {projectRef: {name: site}, name: site.example.com}
