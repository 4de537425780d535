# Generated from kinds/tunnel.toml (sha256 861ca461778e580ac4ebecebb3871e7832dfcaf02222b95fc745479817267f2f) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Tunnel
metadata:
  name: edge
  namespace: default
spec:
  name: edge
  accountRef:
    name: main
