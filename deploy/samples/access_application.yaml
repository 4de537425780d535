# Generated from kinds/access_application.toml (sha256 444fc904f9faf1180aeac878538bcbfab0cea3b3905abc743f7734f789773b63) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata:
  name: grafana
  namespace: default
spec:
  accountRef:
    name: main
  domain: grafana.example.com
  policies:
  - policyRef:
      name: staff
