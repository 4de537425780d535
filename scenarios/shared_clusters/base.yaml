apiVersion: v1
kind: Namespace
metadata: {name: team, labels: {tier: partner}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: cloudflare-tunnel}
spec: {controller: kflare.dev/ingress}
---
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com, annotations: {kflare.dev/adoption-policy: adopt}}
spec:
  name: example.com
  accountRef: {name: main}
  allowedReferences: [{namespaces: {names: [team]}, hostnames: ["*.example.com"]}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: team}
spec: {ports: [{port: 80}]}
