# Generated from kinds/access_application.toml (sha256 a70e4e99287fb1ca0b8de6f5305daf4df092a37f5d654f1223bd373b90cda3a9) by kindgen, do not edit.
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
