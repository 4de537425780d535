# Generated from kinds/access_group.toml (sha256 a76b81e2b0d30ab1a2227d9c56161bcfcfcad2220ca4aef80fb3e26902abfcfb) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: AccessGroup
metadata:
  name: admins
  namespace: default
spec:
  accountRef:
    name: main
  name: Admins
  include:
  - email:
      email: root@example.com
