apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com, namespace: default}
spec: {name: example.com, accountRef: {name: main}}
