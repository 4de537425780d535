apiVersion: kflare.dev/v1alpha1
kind: CloudflareAccount
metadata: {name: second}
spec:
  accountID: 0123456789abcdef0123456789abcdef
  tokenSecretRef: {name: cloudflare-token, namespace: kflare-system}
