# Generated from kinds/access_policy.toml (sha256 8e5fadf4193a61b6a84b790581c0f1d290775369f9d59ad1076d6162be3a4074) by kindgen, do not edit.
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
