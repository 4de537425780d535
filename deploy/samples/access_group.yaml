# Generated from kinds/access_group.toml (sha256 44fb46b90dc9e4df97af9455fb1a4215a0b29eb3133eabe3d5126394b82374de) by kindgen, do not edit.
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
