# Generated from kinds/load_balancer_pool.toml (sha256 cda59b66f991e7db940a20a590cd0e58ef174805965f597367e762623ae67cd2) by kindgen, do not edit.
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
