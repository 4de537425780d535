# Generated from kinds/kv_namespace.toml (sha256 fe0e57c8a24b8d53f0ea5f071eae6b7e1d120dd6a71c0bed1d71b0a6bf56108c) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata:
  name: sessions
  namespace: default
spec:
  accountRef:
    name: main
  title: sessions
