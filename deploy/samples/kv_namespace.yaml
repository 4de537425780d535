# Generated from kinds/kv_namespace.toml (sha256 9a48e09608794dd208aa2adc248b9dbda1b002f9d519313f9a941419e567387b) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata:
  name: sessions
  namespace: default
spec:
  accountRef:
    name: main
  title: sessions
