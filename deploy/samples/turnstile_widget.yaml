# Generated from kinds/turnstile_widget.toml (sha256 0676838808816650f36b4ac6db34e11c4e3ba97cff9116a8fcb47443188c279b) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: TurnstileWidget
metadata:
  name: signup
  namespace: default
spec:
  accountRef:
    name: main
  name: signup
  domains:
  - localhost
  - example.com
  mode: managed
