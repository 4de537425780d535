# Generated from kinds/load_balancer.toml (sha256 0cbbcf9af0f7acc307dfe6dd469958010749b6b8ed7b30d3cbf3feb65ea95064) by kindgen, do not edit.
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
