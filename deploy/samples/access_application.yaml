# Generated from kinds/access_application.toml (sha256 43d0a357fae6e069d42aea6583deff7fcd20024862d26388d6b9fdba6fdd6385) by kindgen, do not edit.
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
