# Generated from kinds/cloudflare_account.toml (sha256 fe506bf62b9dc93d6234408c12ab09bcc118601bd6e7c6a97c625608c00feeae) by kindgen, do not edit.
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
