# Generated from kinds/access_policy.toml (sha256 b9b6dc14d4829f7deb4839d661a07c09c0c75aacc62c5171d6a108a50555e7b5) by kindgen, do not edit.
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
