# Generated from kinds/access_application.toml (sha256 a7063086b9a23ef7d7d25f0455aa5282a3ee78e0ab76335b1ae09ee4317e2a83) by kindgen, do not edit.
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
