# The IngressClass of the chart, and the namespaces and Services that the guides take for granted.
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: cloudflare-tunnel}
spec: {controller: strrl.dev/cloudflare-tunnel-ingress-controller}
---
{apiVersion: v1, kind: Namespace, metadata: {name: apps}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: dns}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: monitoring}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: home}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: photos}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: n8n}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: argocd}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: ingress-nginx}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: cert-manager}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: network}}
---
{apiVersion: v1, kind: Service, metadata: {name: blog, namespace: apps}, spec: {ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: store, namespace: apps}, spec: {ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: blog, namespace: default}, spec: {ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: postgres, namespace: default}, spec: {ports: [{port: 5432}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: grafana, namespace: monitoring}, spec: {ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: home-assistant, namespace: home}, spec: {ports: [{port: 8123}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: immich-server, namespace: photos}, spec: {ports: [{port: 2283}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: n8n, namespace: n8n}, spec: {ports: [{port: 5678}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: argocd-server, namespace: argocd}, spec: {ports: [{port: 443}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: ingress-nginx-controller, namespace: ingress-nginx}, spec: {ports: [{port: 443}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: ingress-nginx-controller, namespace: network}, spec: {ports: [{port: 443}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: shop, namespace: apps}, spec: {ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: wireguard, namespace: apps}, spec: {type: LoadBalancer, ports: [{port: 80}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: mqtt, namespace: apps}, spec: {type: LoadBalancer, ports: [{port: 80}]}}
