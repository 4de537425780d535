# Grafana behind a login. Replace the host, the email address and the Service, and apply this in Grafana's namespace.
#
# Checked against the grafana-community Helm chart 12.11.1, which installs Grafana 13.2.0. The login settings were checked against
# a development snapshot of Grafana's source, not against that release.
#
#   https://grafana.example.com/             login
#   https://grafana.example.com/api/health   login
#
# The Service below is that of a Helm release named grafana. With kube-prometheus-stack, it is RELEASE-grafana, also on port 80.
# With the manifests of kube-prometheus, it is grafana on port 3000.
#
# Give Grafana its address, or its links and redirects lead to localhost. Environment variables go in the chart's value env,
# or in grafana.env for kube-prometheus-stack.
#
#   GF_SERVER_ROOT_URL=https://grafana.example.com/
#
# Visitors log in twice, unless Grafana trusts the token of Access. For that, also set these variables:
#
#   GF_AUTH_JWT_ENABLED=true
#   GF_AUTH_JWT_HEADER_NAME=Cf-Access-Jwt-Assertion
#   GF_AUTH_JWT_JWK_SET_URL=https://TEAM.cloudflareaccess.com/cdn-cgi/access/certs
#   GF_AUTH_JWT_EXPECT_CLAIMS={"aud": ["AUD"]}
#   GF_AUTH_JWT_EMAIL_CLAIM=email
#   GF_AUTH_JWT_USERNAME_CLAIM=email
#   GF_AUTH_JWT_AUTO_SIGN_UP=true
#   GF_AUTH_JWT_ROLE_ATTRIBUTE_PATH=email == 'you@example.com' && 'GrafanaAdmin' || 'Viewer'
#   GF_AUTH_JWT_ALLOW_ASSIGN_GRAFANA_ADMIN=true
#
# The last two make you the administrator, so put your own email address there. The token takes precedence over a password login,
# so you cannot log in as the user admin through this host. Everyone else is a Viewer. Change roles in that expression, because
# Grafana overwrites a role that you assign in its user interface.
#
# In a Helm values file, put the value of GF_AUTH_JWT_EXPECT_CLAIMS in single quotes, or YAML reads it as a map.
#
# TEAM is your Zero Trust team name, and AUD is the application's audience tag. Without AUD, Grafana accepts the token of any
# application. If you delete the Ingress and later apply it again, update AUD, or Grafana refuses the new tokens.
# This command prints both:
#
#   kubectl get accessapplication grafana.example.com -n NAMESPACE \
#     -o jsonpath='TEAM={.status.cloudflareMetadata.teamName}{"\n"}AUD={.status.cloudflareMetadata.aud}{"\n"}'
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: grafana
  annotations:
    kflare.dev/login: "you@example.com"
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: grafana.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: grafana, port: {number: 80}}}}
