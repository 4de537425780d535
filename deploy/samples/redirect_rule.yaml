# Generated from kinds/redirect_rule.toml by kindgen, do not edit.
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
