# Generated from kinds/load_balancer.toml (sha256 88bda455cd28395aba967fb99356a9676ac8dd2e4f8a56836e506a531b442a41) by kindgen, do not edit.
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
