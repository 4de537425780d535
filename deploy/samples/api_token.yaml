# Generated from kinds/api_token.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: CloudflareAccount
metadata:
  name: tokens
spec:
  accountID: 0123456789abcdef0123456789abcdef
  # In a real account, use a Secret of its own, with a token that may create tokens.
  tokenSecretRef:
    name: cloudflare-token
    namespace: kflare-system
  onlyTokens: true
  tokenGrants:
    - namespaces:
        names: [default]
      zones: [example.com]
      permissions: [DNS Write, Zone Read]
---
apiVersion: kflare.dev/v1alpha1
kind: APIToken
metadata:
  name: cert-manager
  namespace: default
spec:
  accountRef:
    name: tokens
  zones:
  - zoneRef:
      name: example-com
    permissions:
    - DNS Write
    - Zone Read
  duration: 2160h
