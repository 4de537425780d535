# Generated from kinds/kv_namespace.toml (sha256 f2affff5ffae4a32b68dcb44dba5460b1944fc4f3572c39fc5c48b9b0a4b6576) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata:
  name: sessions
  namespace: default
spec:
  accountRef:
    name: main
  title: sessions
