apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: own}
spec:
  controllerName: kflare.dev/gateway
  parametersRef: {group: kflare.dev, kind: CloudflareAccount, name: main}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: second, namespace: default}
spec:
  gatewayClassName: own
  listeners: [{name: http, protocol: HTTP, port: 80}]
