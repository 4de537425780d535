# Generated from kinds/dns_record.toml (sha256 62fa93fbcf8d0f4c616587eac1c2dbf7decc80da32bdbb2a7f5fcc3dc67b4e73) by kindgen, do not edit.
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
