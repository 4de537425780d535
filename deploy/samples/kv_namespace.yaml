# Generated from kinds/kv_namespace.toml (sha256 752c3bbc0cd25c0d02d07077227bd3cbc55f83198abea91206f80252d161b161) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata:
  name: sessions
  namespace: default
spec:
  accountRef:
    name: main
  title: sessions
