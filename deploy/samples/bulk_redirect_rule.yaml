# Generated from kinds/bulk_redirect_rule.toml (sha256 77aa13c9cf28f3ff882c27c1c004361298b520b0ee4de0c993bccc7a3470032f) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: BulkRedirectRule
metadata:
  name: moved-pages
  namespace: default
spec:
  accountRef:
    name: main
  description: Moved pages
  listName: moved_pages
