apiVersion: v1
kind: Secret
metadata: {name: second-token, namespace: kflare-system}
stringData: {CF_API_TOKEN: secondTokenThatNoOutputMayEverShow000000}
---
apiVersion: kflare.dev/v1alpha1
kind: CloudflareAccount
metadata: {name: second}
spec:
  accountID: 0123456789abcdef0123456789abcdef
  tokenSecretRef: {name: second-token, namespace: kflare-system}
---
apiVersion: v1
kind: Namespace
metadata: {name: web}
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com, namespace: web, annotations: {kflare.dev/adoption-policy: adopt}}
spec: {name: example.com, accountRef: {name: second}}
---
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: app, namespace: web}
spec: {zoneRef: {name: example-com}, name: app, type: A, content: 192.0.2.40}
