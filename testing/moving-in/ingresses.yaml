# Of these hosts, only echo and photos are public.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: public
  namespace: network
  labels: {public: "true"}
  annotations: {external-dns.alpha.kubernetes.io/target: external.example.com}
spec:
  ingressClassName: nginx
  rules: [{host: echo.example.com}, {host: photos.example.com}, {host: nas.lan.example.com}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: internal
  namespace: network
  labels: {public: "false"}
  annotations: {external-dns.alpha.kubernetes.io/target: external.example.com}
spec:
  ingressClassName: nginx
  rules: [{host: prometheus.example.com}]
