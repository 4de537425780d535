# Argo CD behind a login, with a public webhook for your Git host. Replace the host and the email address.
# The API token also needs Access: Service Tokens: Edit.
#
# Checked against the source of Argo CD 3.5.1, and against its Helm chart 10.1.1.
#
#   https://argocd.example.com/                      login
#   https://argocd.example.com/api/v1/applications   login
#   https://argocd.example.com/api/webhook           public
#
# The Service is argocd-server with Argo CD's own manifests, and with a Helm release named argocd. For a release named argo-cd,
# it is argo-cd-argocd-server.
#
# Argo CD redirects HTTP to HTTPS, so port 80 would redirect forever. Both Ingresses therefore use port 443. If you have set
# server.insecure to "true", Argo CD serves no HTTPS. In that case, use port 80 and remove kflare.dev/backend-protocol from both.
#
# For single sign-on, Argo CD needs its address. Set url in the ConfigMap argocd-cm, or the chart's value global.domain.
#
# Anyone can call the webhook, so give it a secret at your Git host and in the Secret argocd-secret. For GitHub, the key is
# webhook.github.secret.
#
# Cloudflare does not support gRPC on a tunnel's public hosts, so the command-line tool must use gRPC-Web. Leave gRPC turned off
# for the zone, because Access ignores gRPC requests while it is on.
#
# The tool cannot log in to Access, so every command must also send the service token. Run these commands before argocd login, and
# again after each rotation of the token. Keep both headers in one flag, because ARGOCD_OPTS uses only the last --header.
#
#   ID=$(kubectl get secret argocd-cli -n argocd -o jsonpath='{.data.CF_ACCESS_CLIENT_ID}' | base64 -d)
#   SECRET=$(kubectl get secret argocd-cli -n argocd -o jsonpath='{.data.CF_ACCESS_CLIENT_SECRET}' | base64 -d)
#   export ARGOCD_OPTS="--grpc-web --header CF-Access-Client-Id:$ID,CF-Access-Client-Secret:$SECRET"
apiVersion: kflare.dev/v1alpha1
kind: AccessServiceToken
metadata: {name: argocd-cli, namespace: argocd}
spec: {accountRef: {name: main}, name: argocd-cli}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessPolicy
metadata: {name: argocd-cli, namespace: argocd}
spec:
  accountRef: {name: main}
  name: Argo CD's command-line tool
  decision: non_identity
  include: [{serviceToken: {tokenRef: {name: argocd-cli}}}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: argocd
  namespace: argocd
  annotations:
    kflare.dev/login: "you@example.com, argocd-cli"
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
    kflare.dev/public: "true"
    kflare.dev/backend-protocol: https
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: argocd.example.com
    http:
      paths:
      - {path: /api/webhook, pathType: Prefix, backend: {service: {name: argocd-server, port: {number: 443}}}}
