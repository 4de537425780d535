# One route for each way of taking access away. It needs the base.yaml of gateway and ingress_controller.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: staff, namespace: default, annotations: {kflare.dev/login: "ada@example.com,bob@example.com"}}
spec:
  ingressClassName: tunnel
  rules:
    - host: staff.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: blog, namespace: default, annotations: {}}
spec:
  ingressClassName: tunnel
  rules:
    - host: blog.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: admin, namespace: default, annotations: {}}
spec:
  ingressClassName: tunnel
  rules:
    - host: admin.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: office, namespace: default, annotations: {}}
spec:
  ingressClassName: tunnel
  rules:
    - host: office.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: old, namespace: default, annotations: {}}
spec:
  ingressClassName: tunnel
  rules:
    - host: old.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: behind, namespace: default, annotations: {kflare.dev/public: "true"}}
spec:
  ingressClassName: traefik
  rules:
    - host: behind.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: internal}
spec: {controller: strrl.dev/cloudflare-tunnel-ingress-controller}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: tool, namespace: default, annotations: {}}
spec:
  ingressClassName: internal
  rules:
    - host: tool.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: shared, namespace: default}
spec:
  gatewayClassName: tunnel
  listeners: [{name: http, protocol: HTTP, port: 80, allowedRoutes: {namespaces: {from: Selector, selector: {matchLabels: {public: "true"}}}}}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: cart, namespace: shop}
spec:
  parentRefs: [{name: shared, namespace: default}]
  hostnames: [cart.example.com]
  rules: [{backendRefs: [{name: cart, port: 80}]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: own, namespace: default}
spec:
  gatewayClassName: tunnel
  listeners: [{name: http, protocol: HTTP, port: 80, allowedRoutes: {namespaces: {from: Same}}}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: api, namespace: default}
spec:
  parentRefs: [{name: own, namespace: default}]
  hostnames: [api.example.com]
  rules: [{backendRefs: [{name: web, port: 80}]}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: docs, namespace: default}
spec:
  parentRefs: [{name: own, namespace: default}]
  hostnames: [docs.example.com]
  rules: [{backendRefs: [{name: web, port: 80}]}]
