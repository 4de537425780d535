# Generated from kinds/zone.toml (sha256 7648e5d611f12aa81fbd0fc16614db1b1fd36c82dcfb91196dd8772f260cd502) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  namespace: default
spec:
  name: example.com
  accountRef:
    name: main
