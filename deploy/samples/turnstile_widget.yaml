# Generated from kinds/turnstile_widget.toml by kindgen, do not edit.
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
