# Generated from kinds/cloudflare_account.toml (sha256 9b9ce240da388824382ac4a3e62ed45d9ab72c7b7552c78763d039eb39a569ea) by kindgen, do not edit.
apiVersion: v1
kind: Namespace
metadata:
  name: kflare-system
---
apiVersion: v1
kind: Secret
metadata:
  name: cloudflare-token
  namespace: kflare-system
type: Opaque
stringData:
  CF_API_TOKEN: replace-with-an-API-token-of-your-account
---
apiVersion: kflare.dev/v1alpha1
kind: CloudflareAccount
metadata:
  name: main
spec:
  accountID: "0123456789abcdef0123456789abcdef"
  tokenSecretRef:
    name: cloudflare-token
    namespace: kflare-system
