apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: example-com, namespace: default, annotations: {kflare.dev/adoption-policy: adopt}}
spec: {name: example.com, accountRef: {name: main}}
