# Grafana behind a login. Replace the host, the email address and the Service, and apply this in Grafana's namespace.
#
#   https://grafana.example.com/             login
#   https://grafana.example.com/api/health   login
#
# Give Grafana its address, or its links and redirects lead to localhost:
#
#   GF_SERVER_ROOT_URL=https://grafana.example.com/
#
# Visitors log in twice, unless Grafana trusts the token of Access. For that, also set these variables. TEAM is your Zero Trust
# team name, and docs/recipes.md has the command that prints AUD. Without AUD, Grafana accepts the token of any application.
# If you delete the AccessApplication and apply it again, update AUD, or Grafana refuses the new tokens.
#
#   GF_AUTH_JWT_ENABLED=true
#   GF_AUTH_JWT_HEADER_NAME=Cf-Access-Jwt-Assertion
#   GF_AUTH_JWT_JWK_SET_URL=https://TEAM.cloudflareaccess.com/cdn-cgi/access/certs
#   GF_AUTH_JWT_EXPECT_CLAIMS={"aud": ["AUD"]}
#   GF_AUTH_JWT_EMAIL_CLAIM=email
#   GF_AUTH_JWT_USERNAME_CLAIM=email
#   GF_AUTH_JWT_AUTO_SIGN_UP=true
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: grafana}
spec:
  accountRef: {name: main}
  domain: grafana.example.com
  policies:
  - {name: Me, decision: allow, include: [{email: {email: you@example.com}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: grafana
  annotations:
    kflare.dev/access: grafana
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: grafana.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: grafana, port: {number: 80}}}}
