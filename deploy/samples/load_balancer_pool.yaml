# Generated from kinds/load_balancer_pool.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: LoadBalancerPool
metadata:
  name: edge
  namespace: default
spec:
  accountRef:
    name: main
  name: edge
  origins:
  - name: edge
    tunnelRef:
      name: edge
  checkRegions:
  - WEU
  monitorRef:
    name: app
---
apiVersion: kflare.dev/v1alpha1
kind: LoadBalancerPool
metadata:
  name: servers
  namespace: default
spec:
  accountRef:
    name: main
  name: servers
  origins:
  - name: first
    address: origin.example.com
  checkRegions:
  - WEU
  monitorRef:
    name: app
