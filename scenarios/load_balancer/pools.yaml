apiVersion: kflare.dev/v1alpha1
kind: LoadBalancerMonitor
metadata: {name: web}
spec: {accountRef: {name: main}, description: web, type: https, host: web.example.com, path: /healthz}
---
apiVersion: kflare.dev/v1alpha1
kind: LoadBalancerPool
metadata: {name: blue}
spec:
  accountRef: {name: main}
  name: blue
  monitorRef: {name: web}
  checkRegions: [WEU]
  origins: [{name: blue, tunnelName: edge}]
---
apiVersion: kflare.dev/v1alpha1
kind: LoadBalancerPool
metadata: {name: green}
spec:
  accountRef: {name: main}
  name: green
  monitorRef: {name: web}
  checkRegions: [WEU]
  origins: [{name: green, tunnelName: green}]
