# Generated from kinds/custom_hostname.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: CustomHostname
metadata:
  name: shop
  namespace: default
spec:
  zoneRef:
    name: example-com
  hostname: shop.customer.net
  ssl:
    method: txt
    settings:
      minTLSVersion: "1.2"
