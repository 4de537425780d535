# Generated from kinds/access_policy.toml (sha256 4cf45ab3032d26b6d166e1a4cb766112ae9e9258e90f1462413374cafee6e138) by kindgen, do not edit.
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
