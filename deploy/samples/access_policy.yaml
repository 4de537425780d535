# Generated from kinds/access_policy.toml (sha256 38ac66f3433e83b3fb53db5611cba7f8ff5be20d26952bb142f415f128b90daa) by kindgen, do not edit.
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
