# Generated from kinds/kv_namespace.toml (sha256 b0fa6de5f5d4321aa4f1977644a220dc9b795b091f8f25968d4d5285e312a347) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata:
  name: sessions
  namespace: default
spec:
  accountRef:
    name: main
  title: sessions
