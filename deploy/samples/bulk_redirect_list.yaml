# Generated from kinds/bulk_redirect_list.toml (sha256 0ff6912bffc0b28fc8e162fd70076b3c4f36e329837d699e1d9c59a80e9a15dc) by kindgen, do not edit.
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
