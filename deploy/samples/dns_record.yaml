# Generated from kinds/dns_record.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: www
  namespace: default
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
  namespace: default
spec:
  zoneRef:
    name: example-com
  name: lists
  type: MX
  content: mail.example.com
  ttl: 3600
  priority: 10
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: sip
  namespace: default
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
