# Generated from kinds/access_group.toml (sha256 bfdafc32a3d254d9735d29df3ce27ad7b54e6d0246fd0ff080b2a9b099f3e7b8) by kindgen, do not edit.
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
