# Generated from kinds/health_check.toml (sha256 6518823d902e53ae432cce0a73e0a24633332ced3ded34e569a7ce15888d49d7) by kindgen, do not edit.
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
