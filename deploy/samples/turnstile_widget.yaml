# Generated from kinds/turnstile_widget.toml (sha256 0497218b6c2f133614ed2906d719cfd9d55a308b9fb2747aaee966936eb3872f) by kindgen, do not edit.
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
