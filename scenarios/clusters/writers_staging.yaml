apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example, annotations: {kflare.dev/adoption-policy: adopt}}
spec: {name: example.com, accountRef: {name: main}}
---
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: t}
spec: {name: staging, accountRef: {name: main}}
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
metadata: {name: edge, annotations: {kflare.dev/adopt-hosts: "publisher-on-record.example.com,publisher-on-route.example.com,publisher-on-publisher.example.com"}}
spec: {accountRef: {name: main}, sources: {services: {}}, registry: {ownerID: staging, prefix: k8s.}, policy: Sync}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata: {name: hello}
spec: {accountRef: {name: main}, name: hello, script: "export default {}"}
---
apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata: {name: media}
spec: {accountRef: {name: main}, name: media}
---
apiVersion: v1
kind: Service
metadata:
  name: web
  annotations:
    external-dns.kubernetes.io/hostname: publisher-on-record.example.com,publisher-on-route.example.com,publisher-on-publisher.example.com
    external-dns.kubernetes.io/target: staging.example.net
spec: {type: LoadBalancer, clusterIP: 10.0.0.10, ports: [{port: 80}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web, annotations: {kflare.dev/adoption-policy: adopt}}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - {host: route-on-record.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}
  - {host: route-on-route.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}
  - {host: route-on-publisher.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: record-on-record, annotations: {kflare.dev/adoption-policy: adopt-or-create}}
spec: {zoneRef: {name: example}, name: record-on-record, type: CNAME, content: staging.example.net, proxied: true}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerCustomDomain
metadata: {name: worker-on-record, annotations: {kflare.dev/adoption-policy: adopt-or-create}}
spec: {zoneRef: {name: example}, hostname: worker-on-record.example.com, workerScriptRef: {name: hello}}
---
apiVersion: kflare.dev/v1alpha1
kind: R2CustomDomain
metadata: {name: bucket-on-record, annotations: {kflare.dev/adoption-policy: adopt-or-create}}
spec: {zoneRef: {name: example}, domain: bucket-on-record.example.com, bucketRef: {name: media}, enabled: true}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: record-on-route, annotations: {kflare.dev/adoption-policy: adopt-or-create}}
spec: {zoneRef: {name: example}, name: record-on-route, type: CNAME, content: staging.example.net, proxied: true}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerCustomDomain
metadata: {name: worker-on-route, annotations: {kflare.dev/adoption-policy: adopt-or-create}}
spec: {zoneRef: {name: example}, hostname: worker-on-route.example.com, workerScriptRef: {name: hello}}
---
apiVersion: kflare.dev/v1alpha1
kind: R2CustomDomain
metadata: {name: bucket-on-route, annotations: {kflare.dev/adoption-policy: adopt-or-create}}
spec: {zoneRef: {name: example}, domain: bucket-on-route.example.com, bucketRef: {name: media}, enabled: true}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: record-on-publisher, annotations: {kflare.dev/adoption-policy: adopt-or-create}}
spec: {zoneRef: {name: example}, name: record-on-publisher, type: CNAME, content: staging.example.net, proxied: true}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerCustomDomain
metadata: {name: worker-on-publisher, annotations: {kflare.dev/adoption-policy: adopt-or-create}}
spec: {zoneRef: {name: example}, hostname: worker-on-publisher.example.com, workerScriptRef: {name: hello}}
---
apiVersion: kflare.dev/v1alpha1
kind: R2CustomDomain
metadata: {name: bucket-on-publisher, annotations: {kflare.dev/adoption-policy: adopt-or-create}}
spec: {zoneRef: {name: example}, domain: bucket-on-publisher.example.com, bucketRef: {name: media}, enabled: true}
