# Generated from kinds/bulk_redirect_list.toml (sha256 0006b063b38abea50cd11e2730bf32ccc7d6d65b2adbcff4c37663e27f631788) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: BulkRedirectList
metadata:
  name: moved-pages
  namespace: default
spec:
  accountRef:
    name: main
  name: moved_pages
  defaults:
    preserveQueryString: true
  items:
  - sourceURL: example.com/about-us
    targetURL: https://example.com/about
  - sourceURL: example.com/sale
    targetURL: https://example.com/offers
    statusCode: 302
