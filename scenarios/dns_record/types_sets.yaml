apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: tlsa-one, namespace: default}
spec: {zoneRef: {name: example-com}, name: _443._tcp, type: TLSA, data: {usage: 3, selector: 1, matching_type: 1, certificate: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: tlsa-two, namespace: default}
spec: {zoneRef: {name: example-com}, name: _443._tcp, type: TLSA, data: {usage: 3, selector: 1, matching_type: 1, certificate: bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: ns-one, namespace: default}
spec: {zoneRef: {name: example-com}, name: sub, type: NS, content: ns1.example.net}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: ns-two, namespace: default}
spec: {zoneRef: {name: example-com}, name: sub, type: NS, content: ns2.example.net}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: ds-one, namespace: default}
spec: {zoneRef: {name: example-com}, name: sub, type: DS, content: "1 13 2 aabbaabbaabbaabbaabbaabbaabbaabbaabbaabbaabbaabbaabbaabbaabbaabb"}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: ds-two, namespace: default}
spec: {zoneRef: {name: example-com}, name: sub, type: DS, content: "2 13 2 aabbaabbaabbaabbaabbaabbaabbaabbaabbaabbaabbaabbaabbaabbaabbaabb"}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: https-one, namespace: default}
spec: {zoneRef: {name: example-com}, name: "@", type: HTTPS, data: {priority: 1, target: ".", value: "alpn=h3"}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: https-two, namespace: default}
spec: {zoneRef: {name: example-com}, name: "@", type: HTTPS, data: {priority: 2, target: www.example.com}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: uri-one, namespace: default}
spec: {zoneRef: {name: example-com}, name: _ftp._tcp, type: URI, priority: 1, content: "1 \"ftp://one.example.net\""}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: uri-two, namespace: default}
spec: {zoneRef: {name: example-com}, name: _ftp._tcp, type: URI, priority: 1, content: "1 \"ftp://two.example.net\""}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: mx-one, namespace: default}
spec: {zoneRef: {name: example-com}, name: "@", type: MX, priority: 10, content: mx1.example.net}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: mx-two, namespace: default}
spec: {zoneRef: {name: example-com}, name: "@", type: MX, priority: 10, content: mx2.example.net}
