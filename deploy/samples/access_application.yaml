# Generated from kinds/access_application.toml (sha256 476f1db106f477e4dc0820aa4b02c7957b18c90b5898282fc92b45aa1ec7fe37) by kindgen, do not edit.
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
