apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: cloudflare-tunnel}
spec: {controller: kflare.dev/ingress}
---
apiVersion: v1
kind: Namespace
metadata: {name: apps}
---
apiVersion: v1
kind: Service
metadata: {name: blog, namespace: apps}
spec: {ports: [{port: 80}]}
