# Generated from kinds/load_balancer.toml (sha256 252c90940f545a7f3659680cd3266a714882b1cb3b5bb6e1026599ba6d4cf0e2) by kindgen, do not edit.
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
