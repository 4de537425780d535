apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: aliases, namespace: team, annotations: {kflare.dev/disable-dns-management: "true"}}
spec:
  ingressClassName: cloudflare-tunnel
  rules:
    - {host: desk.example.net, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}
    - {host: help.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}
    - {host: www.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: acme, namespace: team}
spec: {zoneRef: {name: example-com, namespace: default}, name: _acme-challenge.help, type: TXT, content: proof}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: site, namespace: team}
spec: {zoneRef: {name: example-com, namespace: default}, name: site, type: CNAME, content: other.pages.dev, proxied: true}
