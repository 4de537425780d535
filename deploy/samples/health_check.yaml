# Generated from kinds/health_check.toml (sha256 72d126ef024f7bfe088b149a66b9528055bc5f3624603e7f828cadf848da45c4) by kindgen, do not edit.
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
