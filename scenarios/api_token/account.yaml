apiVersion: kflare.dev/v1alpha1
kind: CloudflareAccount
metadata: {name: tokens}
spec:
  accountID: 0123456789abcdef0123456789abcdef
  tokenSecretRef: {name: cloudflare-token, namespace: kflare-system}
  onlyTokens: true
  tokenGrants:
    - namespaces: {names: [default]}
      zones: [example.com]
      permissions: [DNS Write, Zone Read]
      buckets: ["shop-*"]
