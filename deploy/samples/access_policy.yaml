# Generated from kinds/access_policy.toml (sha256 0a2121222ccde68f20d45333c5dfa0f2b7946d600726af6f9750d16b9da19cf1) by kindgen, do not edit.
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
