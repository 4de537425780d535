# Generated from kinds/health_check.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: HealthCheck
metadata:
  name: www
  namespace: default
spec:
  zoneRef:
    name: example-com
  name: www
  address: www.example.com
  type: HTTPS
  path: /healthz
