# Argo CD behind a login, with a public webhook for your Git host. Replace the host and the email address.
# The API token also needs Access: Service Tokens: Edit.
#
#   https://argocd.example.com/                      login
#   https://argocd.example.com/api/v1/applications   login
#   https://argocd.example.com/api/webhook           public
#
# Argo CD redirects HTTP to HTTPS, so port 80 would redirect forever. Both Ingresses therefore use port 443.
#
# gRPC fails through a tunnel that uses QUIC, and the command-line tool cannot log in to Access. Give it --grpc-web, and the
# service token as two --header flags. docs/recipes.md has the command that prints them.
#
# Anyone can call the webhook, so give it a secret in Argo CD and at your Git host.
apiVersion: kflare.dev/v1alpha1
kind: AccessServiceToken
metadata: {name: argocd-cli, namespace: argocd}
spec: {accountRef: {name: main}, name: argocd-cli}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: argocd, namespace: argocd}
spec:
  accountRef: {name: main}
  domain: argocd.example.com
  policies:
  - {name: Me, decision: allow, include: [{email: {email: you@example.com}}]}
  - {name: CLI, decision: non_identity, include: [{serviceToken: {tokenRef: {name: argocd-cli}}}]}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: argocd-webhook, namespace: argocd}
spec:
  accountRef: {name: main}
  domain: argocd.example.com/api/webhook
  policies:
  - {name: Anyone, decision: bypass, include: [{everyone: {}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: argocd
  namespace: argocd
  annotations:
    kflare.dev/access: argocd
    kflare.dev/backend-protocol: https
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: argocd.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: argocd-server, port: {number: 443}}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: argocd-webhook
  namespace: argocd
  annotations:
    kflare.dev/backend-protocol: https
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: argocd.example.com
    http:
      paths:
      - {path: /api/webhook, pathType: Prefix, backend: {service: {name: argocd-server, port: {number: 443}}}}
