# Generated from kinds/access_application.toml (sha256 a9ac9d1cfb4782e52694432f1a062b368b18eb1315b53691a3d069c08ae17c98) by kindgen, do not edit.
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
