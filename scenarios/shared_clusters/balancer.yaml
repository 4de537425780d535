apiVersion: kflare.dev/v1alpha1
kind: LoadBalancerPool
metadata: {name: edge}
spec: {accountRef: {name: main}, name: edge, checkRegions: [WEU], origins: [{name: edge, tunnelName: edge}]}
---
apiVersion: kflare.dev/v1alpha1
kind: LoadBalancer
metadata: {name: shop}
spec:
  zoneRef: {name: example-com}
  name: shop.example.com
  defaultPools: [{poolRef: {name: edge}}]
  fallbackPool: {poolRef: {name: edge}}
