# Generated from kinds/transform_rule.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: TransformRule
metadata:
  name: security-txt
  namespace: default
spec:
  zoneRef:
    name: example-com
  description: Serve security.txt at its older path too
  expression: http.request.uri.path eq "/security.txt"
  type: urlRewrite
  uri:
    path:
      value: /.well-known/security.txt
---
apiVersion: kflare.dev/v1alpha1
kind: TransformRule
metadata:
  name: visitor-country
  namespace: default
spec:
  zoneRef:
    name: example-com
  description: Tell the app the visitor's country
  expression: http.host eq "app.example.com"
  type: requestHeaders
  headers:
  - name: X-Visitor-Country
    operation: set
    expression: ip.src.country
---
apiVersion: kflare.dev/v1alpha1
kind: TransformRule
metadata:
  name: noindex-staging
  namespace: default
spec:
  zoneRef:
    name: example-com
  description: Keep staging out of search engines
  expression: http.host eq "staging.example.com"
  type: responseHeaders
  headers:
  - name: X-Robots-Tag
    operation: set
    value: noindex
