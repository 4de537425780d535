# Generated from kinds/kv_namespace.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata:
  name: sessions
  namespace: default
spec:
  accountRef:
    name: main
  title: sessions
