# Generated from kinds/access_group.toml (sha256 4fdfa5e298ef7cbd937f514605001c736e7be336ed6babcbbe673310d12e5ad4) by kindgen, do not edit.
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
