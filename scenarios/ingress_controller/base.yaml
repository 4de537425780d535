# kflare's class, two other controllers whose classes are not published yet, and some applications.
apiVersion: v1
kind: Namespace
metadata: {name: proxy}
---
apiVersion: v1
kind: Namespace
metadata: {name: other}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: tunnel}
spec: {controller: strrl.dev/cloudflare-tunnel-ingress-controller}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: traefik}
spec: {controller: traefik.io/ingress-controller}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: nginx}
spec: {controller: k8s.io/ingress-nginx}
---
apiVersion: v1
kind: Service
metadata: {name: traefik, namespace: proxy, labels: {app.kubernetes.io/name: traefik}}
spec: {clusterIP: 10.0.0.2, ports: [{name: web, port: 80}, {name: websecure, port: 443}]}
---
apiVersion: v1
kind: Service
metadata: {name: nginx, namespace: proxy, labels: {app.kubernetes.io/name: ingress-nginx}}
spec: {clusterIP: 10.0.0.3, ports: [{name: web, port: 80}, {name: websecure, port: 443}]}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: default}
spec: {clusterIP: 10.0.0.10, ports: [{name: http, port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: admin, namespace: default}
spec: {clusterIP: 10.0.0.11, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: other}
spec: {clusterIP: 10.0.0.12, ports: [{port: 80}]}
