# n8n behind a login, with public webhooks and forms. Replace the host, the email address and the Service, and apply this
# in n8n's namespace.
#
#   https://n8n.example.com/                    login
#   https://n8n.example.com/rest/workflows      login
#   https://n8n.example.com/webhook-test/a      login
#   https://n8n.example.com/mcp/a               login
#   https://n8n.example.com/webhook/a           public
#   https://n8n.example.com/webhook-waiting/1   public
#   https://n8n.example.com/form/a              public
#   https://n8n.example.com/form-waiting/1      public
#
# MCP triggers below /mcp need the login too. Give their clients a service token, as docs/access.md describes.
#
# Give n8n its address, or it registers webhooks for localhost. Older releases call the first variable WEBHOOK_URL.
#
#   N8N_WEBHOOK_URL=https://n8n.example.com/
#   N8N_PROXY_HOPS=1
#
# After 125 seconds without a response, the caller gets Cloudflare's error 524. Let a slow workflow respond immediately.
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: n8n}
spec:
  accountRef: {name: main}
  domain: n8n.example.com
  policies:
  - {name: Me, decision: allow, include: [{email: {email: you@example.com}}]}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: n8n-webhooks}
spec:
  accountRef: {name: main}
  domain: n8n.example.com/webhook
  destinations:
  - {type: public, uri: n8n.example.com/webhook-waiting}
  - {type: public, uri: n8n.example.com/form}
  - {type: public, uri: n8n.example.com/form-waiting}
  policies:
  - {name: Anyone, decision: bypass, include: [{everyone: {}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: n8n
  annotations:
    kflare.dev/access: n8n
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
