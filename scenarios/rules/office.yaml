apiVersion: kflare.dev/v1alpha1
kind: IPList
metadata: {name: office, namespace: default}
spec:
  accountRef: {name: main}
  name: office
  items: [{ip: 192.0.2.1}]
