# Generated from kinds/bulk_redirect_rule.toml by kindgen, do not edit.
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
