# Generated from kinds/access_application.toml (sha256 70e93c1fbc060e833ed80b0dcabf01fd95cade825a6a8dd58acf3c0184c60339) by kindgen, do not edit.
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
