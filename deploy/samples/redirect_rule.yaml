# Generated from kinds/redirect_rule.toml (sha256 53f342690eeeb1d0ee79e3aa01cb6c8f6e67729d931878eb27fe0a17e81aa6d0) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: RedirectRule
metadata:
  name: old-blog
  namespace: default
spec:
  zoneRef:
    name: example-com
  description: The blog has moved
  expression: http.request.uri.path eq "/old-blog"
  fromValue:
    targetURL:
      value: https://example.com/blog
    statusCode: 302
    preserveQueryString: true
