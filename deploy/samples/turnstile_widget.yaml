# Generated from kinds/turnstile_widget.toml (sha256 1b6d0f5d5432157ad50a3719372c540b4c500634a6319cb32fde82969476d1df) by kindgen, do not edit.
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
