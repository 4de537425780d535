# Generated from kinds/turnstile_widget.toml (sha256 b67c362e69fb95e8c8fc1fb20083b49e4a95a3e7ca21a7c6a92d474f970708d4) by kindgen, do not edit.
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
