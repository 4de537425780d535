# Generated from kinds/access_group.toml (sha256 c16bffda6a53c83b664b8ff8ab2be7931d152de547341507dbad23051fe6d941) by kindgen, do not edit.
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
