# Generated from kinds/bulk_redirect_rule.toml (sha256 3459398dc22dbbcc370637392558dc8e96de09f99260e14351469986ef25006f) by kindgen, do not edit.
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
