apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: tunnel}
spec: {controller: strrl.dev/cloudflare-tunnel-ingress-controller}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessPolicy
metadata: {name: staff, namespace: default}
spec:
  accountRef: {name: main}
  name: Staff
  decision: allow
  include: [{emailDomain: {domain: example.com}}]
  allowedNamespaces: {names: [shop]}
