# An HTTPRoute that is served through the Tunnel of ../ingress.yaml. It needs the CRDs of Gateway API.
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata:
  name: cloudflare-tunnel
spec:
  controllerName: kflare.dev/gateway
  parametersRef:
    group: kflare.dev
    kind: Tunnel
    namespace: default
    name: web
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: web
  namespace: default
spec:
  gatewayClassName: cloudflare-tunnel
  listeners:
  - name: http
    protocol: HTTP
    port: 80
---
apiVersion: v1
kind: Service
metadata:
  name: wiki
  namespace: default
spec:
  selector:
    app: wiki
  ports:
  - port: 80
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: wiki
  namespace: default
spec:
  parentRefs:
  - name: web
  hostnames:
  - wiki.example.com
  rules:
  - backendRefs:
    - name: wiki
      port: 80
