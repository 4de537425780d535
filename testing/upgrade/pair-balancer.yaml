# A load balancer over the tunnels of both clusters.
apiVersion: kflare.dev/v1alpha1
kind: LoadBalancerPool
metadata: {name: blue, namespace: default}
spec:
  accountRef: {name: main}
  name: blue
  checkRegions: [WEU]
  origins: [{name: blue, tunnelName: blue}]
---
apiVersion: kflare.dev/v1alpha1
kind: LoadBalancerPool
metadata: {name: green, namespace: default}
spec:
  accountRef: {name: main}
  name: green
  checkRegions: [WEU]
  origins: [{name: green, tunnelName: green}]
---
apiVersion: kflare.dev/v1alpha1
kind: LoadBalancer
metadata: {name: shop, namespace: default}
spec:
  zoneRef: {name: example-com}
  name: shop.example.com
  defaultPools: [{poolRef: {name: blue}}, {poolRef: {name: green}}]
  fallbackPool: {poolRef: {name: green}}
