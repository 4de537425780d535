apiVersion: v1
kind: Namespace
metadata: {name: shop, labels: {public: "true"}}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: default}
spec: {clusterIP: 10.0.0.10, ports: [{name: http, port: 80}, {name: tls, port: 8443, appProtocol: https}, {name: grpc, port: 90, appProtocol: kubernetes.io/h2c}]}
---
apiVersion: v1
kind: Service
metadata: {name: cart, namespace: shop}
spec: {clusterIP: 10.0.0.41, ports: [{port: 80}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: tunnel}
spec: {controllerName: kflare.dev/gateway}
