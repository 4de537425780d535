# One tunnel for each Gateway. Most routes of the conformance suite have no hostname, so they cannot share a tunnel.
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: kflare}
spec:
  controllerName: kflare.dev/gateway
  parametersRef: {group: kflare.dev, kind: CloudflareAccount, name: main}
