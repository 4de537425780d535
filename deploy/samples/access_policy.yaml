# Generated from kinds/access_policy.toml (sha256 b42d79b1d6b66dfc0346e0b06b6c956a90a479c66a43d81cdab5acae4774d08f) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: AccessPolicy
metadata:
  name: staff
  namespace: default
spec:
  accountRef:
    name: main
  name: Staff
  include:
  - emailDomain:
      domain: example.com
  decision: allow
