# Generated from kinds/bulk_redirect_list.toml (sha256 e2f9995ccc676179cbbcded2ca40b5dae81e5bb2d69bc8ce992f949280a7878b) by kindgen, do not edit.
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
