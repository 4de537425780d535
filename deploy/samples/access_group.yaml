# Generated from kinds/access_group.toml (sha256 2a181ca9c91570e2e67f079ed264fb865848ecf5c155588dcc64bd3a76f3f0d5) by kindgen, do not edit.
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
