# Generated from kinds/load_balancer_pool.toml (sha256 e524fb1a7a61be7e6993d8f911f99c75a9cd5f596bb3b9a928fd2b97376f43fa) by kindgen, do not edit.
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
    address: "192.0.2.10"
  checkRegions:
  - WEU
  monitorRef:
    name: app
