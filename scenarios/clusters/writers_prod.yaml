# The host WRITER-on-HOLDER is held by HOLDER here, and asked for by WRITER in writers_staging.yaml.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example, annotations: {kflare.dev/adoption-policy: adopt}}
spec: {name: example.com, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: t}
spec: {name: prod, accountRef: {name: main}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: cloudflare-tunnel}
spec:
  controller: kflare.dev/ingress
  parameters: {apiGroup: kflare.dev, kind: Tunnel, name: t, namespace: default, scope: Namespace}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSPublisher
metadata: {name: edge}
spec: {accountRef: {name: main}, sources: {services: {}}, registry: {ownerID: prod, prefix: k8s.}, policy: Sync}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: record-on-record}
spec: {zoneRef: {name: example}, name: record-on-record, type: CNAME, content: prod.example.net, proxied: true}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: route-on-record}
spec: {zoneRef: {name: example}, name: route-on-record, type: CNAME, content: prod.example.net, proxied: true}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: worker-on-record}
spec: {zoneRef: {name: example}, name: worker-on-record, type: CNAME, content: prod.example.net, proxied: true}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: bucket-on-record}
spec: {zoneRef: {name: example}, name: bucket-on-record, type: CNAME, content: prod.example.net, proxied: true}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: publisher-on-record}
spec: {zoneRef: {name: example}, name: publisher-on-record, type: CNAME, content: prod.example.net, proxied: true}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - {host: record-on-route.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}
  - {host: route-on-route.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}
  - {host: worker-on-route.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}
  - {host: bucket-on-route.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}
  - {host: publisher-on-route.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}
---
apiVersion: v1
kind: Service
metadata:
  name: web
  annotations:
    external-dns.kubernetes.io/hostname: record-on-publisher.example.com,route-on-publisher.example.com,worker-on-publisher.example.com,bucket-on-publisher.example.com,publisher-on-publisher.example.com
    external-dns.kubernetes.io/target: prod.example.net
spec: {type: LoadBalancer, clusterIP: 10.0.0.10, ports: [{port: 80}]}
