# The account to which Wrangler deploys ../projects.
apiVersion: v1
kind: Secret
metadata: {name: projects-token, namespace: kflare-system}
stringData: {CF_API_TOKEN: token-of-projects}
---
apiVersion: kflare.dev/v1alpha1
kind: CloudflareAccount
metadata: {name: projects}
spec:
  accountID: abcdefabcdefabcdefabcdefabcdefab
  tokenSecretRef: {name: projects-token, namespace: kflare-system}
