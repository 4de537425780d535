# Immich behind a login. Replace the host, the email address and the Service, and apply this in Immich's namespace.
# The API token also needs Access: Service Tokens: Edit.
#
#   https://photos.example.com/                  login
#   https://photos.example.com/api/server/ping   login
#   https://photos.example.com/share/a           login
#
# Shared links need the login too, so add the people that you share with to the policy.
#
# The first visitor of a new Immich becomes its administrator, so it must never be public, even briefly.
#
# The mobile app cannot log in to Access. Give it the service token as custom proxy headers, which is an experimental setting
# of the app. docs/recipes.md has the command that prints them.
#
# Cloudflare refuses uploads above 100 MB, so back up videos through Immich's address in your home network.
apiVersion: kflare.dev/v1alpha1
kind: AccessServiceToken
metadata: {name: immich-app}
spec: {accountRef: {name: main}, name: immich-app}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: immich}
spec:
  accountRef: {name: main}
  domain: photos.example.com
  policies:
  - {name: Me, decision: allow, include: [{email: {email: you@example.com}}]}
  - {name: App, decision: non_identity, include: [{serviceToken: {tokenRef: {name: immich-app}}}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: immich
  annotations:
    kflare.dev/access: immich
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: photos.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: immich-server, port: {number: 2283}}}}
