# Generated from kinds/bulk_redirect_rule.toml (sha256 40942cb982b73048c06d16f0e4ad2ad18c215d7c5b38d11f60d608376e781efe) by kindgen, do not edit.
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
