# What the Helm chart would install. The sandbox applies only those objects that the user's manifests need and lack.
apiVersion: v1
kind: Secret
metadata: {name: stand-in-token, namespace: kflare-system}
stringData: {CF_API_TOKEN: replace-with-an-API-token-of-your-account}
---
apiVersion: kflare.dev/v1alpha1
kind: CloudflareAccount
metadata: {name: main}
spec:
  accountID: 0123456789abcdef0123456789abcdef
  tokenSecretRef: {name: stand-in-token, namespace: kflare-system}
---
# It stands for the default tunnel.
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata: {name: stand-in, namespace: kflare-system}
spec: {name: stand-in, accountRef: {name: main}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: cloudflare-tunnel}
spec:
  controller: strrl.dev/cloudflare-tunnel-ingress-controller
  parameters: {apiGroup: kflare.dev, kind: Tunnel, scope: Namespace, namespace: kflare-system, name: stand-in}
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: cloudflare-tunnel}
spec:
  controllerName: kflare.dev/gateway
  parametersRef: {group: kflare.dev, kind: Tunnel, namespace: kflare-system, name: stand-in}
