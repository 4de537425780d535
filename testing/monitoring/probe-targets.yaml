# Ingresses that testing/monitoring/probes.bash discovers without applying them. The Probe must select only one URL, and only once.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: other-class}
spec:
  ingressClassName: website
  rules:
    - host: unprobed-class.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: healthy, port: {number: 80}}}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: opted-out, labels: {probe: "false"}}
spec:
  ingressClassName: web
  rules:
    - host: unprobed-label.example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: healthy, port: {number: 80}}}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: other-hosts}
spec:
  ingressClassName: web
  rules:
    - host: "*.unprobed.example.com"
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: healthy, port: {number: 80}}}}]}
    - host: unprobed.example.com.example.net
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: healthy, port: {number: 80}}}}]}
    - host: unprobed-example.com
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: healthy, port: {number: 80}}}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: same-url, namespace: shop, annotations: {kubernetes.io/ingress.class: web}}
spec:
  rules:
    - host: probed.example.com
      http: {paths: [{path: /v1.0/a_b, pathType: Exact, backend: {service: {name: healthy, port: {number: 80}}}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: probed, annotations: {kubernetes.io/ingress.class: web}}
spec:
  rules:
    - host: probed.example.com
      http:
        paths:
          - {path: /v1.0/a_b, pathType: Prefix, backend: {service: {name: healthy, port: {number: 80}}}}
          - {path: /v2/.*, pathType: ImplementationSpecific, backend: {service: {name: healthy, port: {number: 80}}}}
