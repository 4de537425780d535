# n8n behind a login, with public webhooks and forms. Replace the host, the email address and the Service, and apply this
# in n8n's namespace.
#
# Checked against the server of n8n 2.41.3, and against the manifests and the Helm chart of n8n-hosting 1.11.0.
#
#   https://n8n.example.com/                                  login
#   https://n8n.example.com/rest/workflows                    login
#   https://n8n.example.com/rest/oauth2-credential/callback   login
#   https://n8n.example.com/webhook-test/a                    login
#   https://n8n.example.com/mcp/a                             login
#   https://n8n.example.com/chat                              login
#   https://n8n.example.com/webhook-waiting-slack             login
#   https://n8n.example.com/webhook-waiting-telegram          login
#   https://n8n.example.com/webhook/a                         public
#   https://n8n.example.com/webhook-waiting/1                 public
#   https://n8n.example.com/form/a                            public
#   https://n8n.example.com/form-waiting/1                    public
#
# The Service n8n below is that of n8n's own manifests. With its Helm chart and a release named n8n, use n8n-main.
#
# In queue mode with webhook processors, the chart turns production webhooks off in the main process. Point all paths of the
# Ingress n8n-webhooks at the Service n8n-webhook-processor. For MCP triggers, add the path /mcp with that Service to the Ingress n8n.
#
# Give n8n its address, or it registers webhooks for localhost. Older releases call the first variable WEBHOOK_URL. With the chart,
# set the value webhook.url instead of that variable.
#
#   N8N_WEBHOOK_URL=https://n8n.example.com/
#   N8N_PROXY_HOPS=1
#
# The OAuth callback works behind the login, because your own browser opens it. MCP clients cannot log in. Give them a service
# token, as "Let CI in with a service token" in kflare's manual describes.
#
# Approvals inside Slack and Telegram call /webhook-waiting-slack and /webhook-waiting-telegram, and chats can open a WebSocket
# at /chat. To make one of these paths public, add it to the Ingress n8n-webhooks.
#
# After 125 seconds without a response, the caller gets Cloudflare's error 524. Let a slow workflow respond immediately.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: n8n
  annotations:
    kflare.dev/login: "you@example.com"
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: n8n.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: n8n, port: {number: 5678}}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: n8n-webhooks
  annotations:
    kflare.dev/public: "true"
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: n8n.example.com
    http:
      paths:
      - {path: /webhook, pathType: Prefix, backend: {service: {name: n8n, port: {number: 5678}}}}
      - {path: /webhook-waiting, pathType: Prefix, backend: {service: {name: n8n, port: {number: 5678}}}}
      - {path: /form, pathType: Prefix, backend: {service: {name: n8n, port: {number: 5678}}}}
      - {path: /form-waiting, pathType: Prefix, backend: {service: {name: n8n, port: {number: 5678}}}}
