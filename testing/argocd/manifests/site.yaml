# Data protection holds the first two, once the zone is active and the database has tables. Applying the others again brings back all that they had.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: site}
spec: {name: example.net, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: D1Database
metadata: {name: site}
spec: {name: site, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: site}
spec: {name: site, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: site}
spec: {name: www, type: A, content: 192.0.2.30, zoneRef: {name: site}}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata: {name: site}
spec:
  name: site
  accountRef: {name: main}
  script: "export default { fetch: () => new Response() };"
  compatibilityDate: "2025-09-01"
  bindings: [{name: DB, d1DatabaseRef: {name: site}}]
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: site}
spec:
  controller: kflare.dev/ingress
  parameters: {apiGroup: kflare.dev, kind: Tunnel, scope: Namespace, namespace: default, name: site}
---
apiVersion: v1
kind: Service
metadata: {name: site}
spec: {ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: site}
spec:
  ingressClassName: site
  rules:
  - host: app.example.net
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: site, port: {number: 80}}}}]}
