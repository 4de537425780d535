# Generated from kinds/d1_database.toml (sha256 48a5daff53b69f4fc8dc788f1b33be08755c6ac34f01df4bcb70e335cf8817aa) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: D1Database
metadata:
  name: orders
  namespace: default
spec:
  accountRef:
    name: main
  name: orders
  primaryLocationHint: weur
