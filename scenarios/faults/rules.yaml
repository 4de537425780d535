apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {name: bots, namespace: default}
spec: {zoneRef: {name: example-com}, action: block, expression: cf.client.bot, priority: 10}
---
apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {name: plain, namespace: default}
spec: {zoneRef: {name: example-com}, action: managed_challenge, expression: not ssl, priority: 20}
---
apiVersion: kflare.dev/v1alpha1
kind: WAFCustomRule
metadata: {name: admin, namespace: default}
spec: {zoneRef: {name: example-com}, action: block, expression: 'http.request.uri.path eq "/admin"', priority: 30}
---
apiVersion: kflare.dev/v1alpha1
kind: ManagedRuleset
metadata: {name: free, namespace: default}
spec: {zoneRef: {name: example-com}, id: 77454fe2d30c4220b5701f6fdfb893ba, expression: "true"}
---
apiVersion: kflare.dev/v1alpha1
kind: ManagedTransform
metadata: {name: headers, namespace: default}
spec:
  zoneRef: {name: example-com}
  managedResponseHeaders: [{id: add_security_headers, enabled: true}]
