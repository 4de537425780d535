# Immich behind a login. Replace the host, the email address and the Service, and apply this in Immich's namespace.
# The API token also needs Access: Service Tokens: Edit.
#
# Checked against the API of Immich 3.2.2, and against its Helm chart 0.12.0. The advice on the mobile app comes from bug reports.
#
#   https://photos.example.com/                  login
#   https://photos.example.com/api/server/ping   login
#   https://photos.example.com/share/a           login
#
# The Service below is that of a Helm release named immich. If Immich runs outside the cluster with Docker Compose, keep the port,
# and create a Service for the server's IP address or DNS name:
#
#   kubectl create service externalname immich-server -n NAMESPACE --external-name 192.168.1.10
#
# Shared links need the login too, so add the people that you share with to kflare.dev/login.
#
# The first visitor of a new Immich becomes its administrator, so it must never be public, even briefly.
#
# The mobile app cannot log in to Access. Give it the service token as two custom proxy headers, which is an experimental setting
# of the app. This command prints them. Enter them again after each rotation of the token.
#
#   kubectl get secret immich-app -n NAMESPACE -o go-template='CF-Access-Client-Id: {{base64decode .data.CF_ACCESS_CLIENT_ID}}
#   CF-Access-Client-Secret: {{base64decode .data.CF_ACCESS_CLIENT_SECRET}}{{"\n"}}'
#
# On the Free and Pro plans, Cloudflare refuses uploads above 100 MB. Immich sends each file in one request, so back up videos
# through its address in your home network.
apiVersion: kflare.dev/v1alpha1
kind: AccessServiceToken
metadata: {name: immich-app}
spec: {accountRef: {name: main}, name: immich-app}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessPolicy
metadata: {name: immich-app}
spec:
  accountRef: {name: main}
  name: Immich's app
  decision: non_identity
  include: [{serviceToken: {tokenRef: {name: immich-app}}}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: immich
  annotations:
    kflare.dev/login: "you@example.com, immich-app"
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: photos.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: immich-server, port: {number: 2283}}}}
