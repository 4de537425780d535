# Generated from kinds/access_application.toml (sha256 191d79b275628a613aa99148f8b4777d7ed4a8cc63559d0dcaa46ce230a59f57) by kindgen, do not edit.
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
