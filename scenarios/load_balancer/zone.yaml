apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata:
  name: example-com
  annotations: {kflare.dev/management-policy: observe}
spec: {name: example.com, accountRef: {name: main}}
