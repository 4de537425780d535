apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: traefik}
spec: {controllerName: traefik.io/gateway-controller}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: public
  annotations:
    kflare.dev/publish-through: kflare
    # So that a wrong server name fails once there is an HTTPS listener.
    cloudflare-tunnel-ingress-controller.strrl.dev/proxy-ssl-verify: "on"
spec:
  gatewayClassName: traefik
  listeners: [{name: web, protocol: HTTP, port: 8000, hostname: "*.example.com"}]
---
# Traefik serves both Gateways on one port, so only the tunnel's rules keep this one private.
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: internal}
spec:
  gatewayClassName: traefik
  listeners: [{name: web, protocol: HTTP, port: 8000}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: header}
spec:
  parentRefs: [{name: public}]
  hostnames: [header.example.com]
  rules:
  - matches: [{headers: [{name: Version, value: next}]}]
    backendRefs: [{name: green, port: 80}]
  - backendRefs: [{name: blue, port: 80}]
---
# The listener does not cover the second hostname.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: split}
spec:
  parentRefs: [{name: public}]
  hostnames: [split.example.com, example.com]
  rules:
  - backendRefs: [{name: blue, port: 80, weight: 3}, {name: green, port: 80, weight: 1}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: internal}
spec:
  parentRefs: [{name: internal}]
  hostnames: [internal.example.com]
  rules:
  - backendRefs: [{name: blue, port: 80}]
---
# Not accepted: the Gateway allows only routes of its own namespace.
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: refused, namespace: kube-public}
spec:
  parentRefs: [{name: public, namespace: default}]
  hostnames: [refused.example.com]
  rules:
  - backendRefs: [{name: blue, port: 80}]
---
# As in Traefik's chart, the Service's port has the listener's name but another number.
apiVersion: v1
kind: Service
metadata: {name: traefik}
spec:
  ports: [{name: websecure, port: 443, targetPort: 8443}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: traefik
  labels: {kubernetes.io/service-name: traefik}
addressType: IPv4
ports: [{name: websecure, port: 8443}]
endpoints: [{addresses: [10.3.0.1]}]
