# Generated from kinds/access_application.toml (sha256 e7cbe6aafa332124389dcc3bbe54d85621591425d0359c825865003a0d2f7c9d) by kindgen, do not edit.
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
