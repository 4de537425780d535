apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: v1
kind: Service
metadata:
  name: cart
  namespace: shop
  annotations:
    external-dns.kubernetes.io/hostname: web.example.com,cart.example.com
    external-dns.kubernetes.io/target: 198.51.100.1
spec: {type: LoadBalancer, clusterIP: 10.0.0.11, ports: [{port: 80}]}
