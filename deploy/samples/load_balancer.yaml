# Generated from kinds/load_balancer.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: LoadBalancer
metadata:
  name: balanced
  namespace: default
spec:
  zoneRef:
    name: example-com
  name: balanced.example.com
  defaultPools:
  - poolRef:
      name: servers
  fallbackPool:
    poolRef:
      name: servers
