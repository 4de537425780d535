# Generated from kinds/redirect_rule.toml (sha256 03473a5cbacc1a0d59d984febc512156a4e67b0111dc15508a416ffc218cec39) by kindgen, do not edit.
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
