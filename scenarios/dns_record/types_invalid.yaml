apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: bad-ds, namespace: default}
spec: {zoneRef: {name: example-com}, name: sub, type: DS, data: {key_tag: 1, algorithm: 13, digest_type: 2, digest: abc}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: bad-loc, namespace: default}
spec: {zoneRef: {name: example-com}, name: loc, type: LOC, data: {lat_degrees: 51, latMinutes: 30, lat_direction: "N", long_degrees: 0, long_direction: W}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: bad-https, namespace: default}
spec: {zoneRef: {name: example-com}, name: https, type: HTTPS, data: {priority: 1, target: ".", value: "alpn=\"h3"}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: bad-tlsa, namespace: default}
spec: {zoneRef: {name: example-com}, name: _443._tcp, type: TLSA, data: {usage: 256, selector: 0, matching_type: 0, certificate: ab}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: bad-naptr, namespace: default}
spec: {zoneRef: {name: example-com}, name: naptr, type: NAPTR, content: "10 100 \"S\" \"SIP+D2U\""}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: bad-key, namespace: default}
spec: {zoneRef: {name: example-com}, name: key, type: OPENPGPKEY, content: "-----BEGIN PGP PUBLIC KEY BLOCK-----"}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: bad-ns, namespace: default}
spec: {zoneRef: {name: example-com}, name: ns, type: NS, content: "192.0.2.1"}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: bad-tags, namespace: default}
spec: {zoneRef: {name: example-com}, name: tagged, type: A, content: "192.0.2.1", tags: ["team:web"]}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: good, namespace: default}
spec: {zoneRef: {name: example-com}, name: good, type: A, content: "192.0.2.10"}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: short-ds, namespace: default}
spec: {zoneRef: {name: example-com}, name: _a._tcp, type: DS, content: "1 13 2 abababababababababababababababababababab"}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: short-tlsa, namespace: default}
spec: {zoneRef: {name: example-com}, name: _a._tcp, type: TLSA, content: "3 1 1 abababababababababababababababababababab"}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: short-sshfp, namespace: default}
spec: {zoneRef: {name: example-com}, name: _a._tcp, type: SSHFP, content: "4 2 abababababababababababababababababababab"}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: short-srv, namespace: default}
spec: {zoneRef: {name: example-com}, name: _a._tcp, type: SRV, content: "0 1 443"}
