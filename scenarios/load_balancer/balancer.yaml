apiVersion: kflare.dev/v1alpha1
kind: LoadBalancer
metadata: {name: web}
spec:
  zoneRef: {name: example-com}
  name: web.example.com
  defaultPools: [{poolRef: {name: blue}}, {poolRef: {name: green}}]
  fallbackPool: {poolRef: {name: green}}
