# Generated from kinds/access_policy.toml (sha256 440fa86a525f59d57a838508d60773478625fefef7c68b4a6dea266eae750dce) by kindgen, do not edit.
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
