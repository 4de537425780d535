apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: app}
spec: {zoneRef: {name: example-com}, name: app.example.com, type: CNAME, tunnelRef: {name: edge}, proxied: true}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessGroup
metadata: {name: admins}
spec: {accountRef: {name: main}, name: Admins, include: [{email: {email: root@example.com}}]}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessPolicy
metadata: {name: staff}
spec: {accountRef: {name: main}, name: Staff, decision: allow, include: [{group: {groupRef: {name: admins}}}]}
---
apiVersion: kflare.dev/v1alpha1
kind: LoadBalancer
metadata: {name: shop}
spec:
  zoneRef: {name: example-com}
  name: shop.example.com
  enabled: true
  defaultPools: [{poolRef: {name: servers}}]
  fallbackPool: {poolRef: {name: servers}}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata: {name: hello}
spec: {accountRef: {name: main}, name: hello, script: "export default { fetch() {} };"}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerCustomDomain
metadata: {name: hello}
spec: {zoneRef: {name: example-com}, hostname: hello.example.com, workerScriptRef: {name: hello}}
---
apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata: {name: media}
spec: {accountRef: {name: main}, name: media}
---
apiVersion: kflare.dev/v1alpha1
kind: R2CustomDomain
metadata: {name: media}
spec: {bucketRef: {name: media}, zoneRef: {name: example-com}, domain: media.example.com, enabled: true}
---
apiVersion: kflare.dev/v1alpha1
kind: PagesProject
metadata: {name: handbook}
spec: {accountRef: {name: main}, name: handbook, productionBranch: main}
---
apiVersion: kflare.dev/v1alpha1
kind: PagesDomain
metadata: {name: handbook}
spec: {projectRef: {name: handbook}, name: handbook.example.com}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSPublisher
metadata: {name: edge}
spec:
  accountRef: {name: main}
  sources:
    services: {}
    ingresses: {}
    httpRoutes: {}
    dnsEndpoints: {}
    configMaps: [{namespace: default, name: records, key: list}]
  registry: {ownerID: prod, prefix: k8s.}
---
apiVersion: v1
kind: Service
metadata:
  name: db
  annotations: {external-dns.kubernetes.io/hostname: db.example.com, external-dns.kubernetes.io/target: 203.0.113.1}
spec: {type: LoadBalancer, clusterIP: 10.0.0.10, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: blog
  annotations: {external-dns.kubernetes.io/target: 203.0.113.2}
spec: {ingressClassName: nginx, rules: [{host: blog.example.com}]}
---
apiVersion: externaldns.k8s.io/v1alpha1
kind: DNSEndpoint
metadata: {name: nas}
spec:
  endpoints: [{dnsName: nas.example.com, recordType: A, targets: [203.0.113.3]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: external
  annotations: {external-dns.kubernetes.io/target: 203.0.113.4}
spec:
  gatewayClassName: proxy
  listeners: [{name: http, protocol: HTTP, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: wiki}
spec:
  parentRefs: [{name: external}]
  hostnames: [wiki.example.com]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: records}
data: {list: '[{"name": "vpn.example.com", "type": "A", "content": "203.0.113.5"}]'}
---
apiVersion: v1
kind: Namespace
metadata: {name: apps}
---
apiVersion: v1
kind: Service
metadata: {name: api, namespace: apps}
spec: {clusterIP: 10.0.0.11, ports: [{port: 8443}]}
---
apiVersion: v1
kind: Service
metadata: {name: app, namespace: apps}
spec: {clusterIP: 10.0.0.12, ports: [{port: 80}]}
