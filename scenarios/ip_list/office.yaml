apiVersion: kflare.dev/v1alpha1
kind: IPList
metadata:
  name: office
spec:
  accountRef: {name: main}
  name: office
  items: [{ip: 192.0.2.1/32}, {ip: "2001:0DB8:0000::/48"}]
