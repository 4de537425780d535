# Generated from kinds/access_policy.toml (sha256 ef04d04d98284afcc3477ea8b1f150310e00977963d66e5a5559a501ea525ba7) by kindgen, do not edit.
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
