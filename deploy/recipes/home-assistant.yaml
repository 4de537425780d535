# Home Assistant, public. Replace the host and the Service, and apply this in Home Assistant's namespace.
#
# Checked against the source of Home Assistant 2026.12.4, and against pajikos's Helm chart 0.3.72.
#
#   https://home.example.com/                public
#   https://home.example.com/api/websocket   public
#
# Its mobile apps cannot pass Access, so only its own login keeps strangers out. Before you apply this, finish its onboarding,
# and turn on two-factor authentication for every user.
#
# Port 8123 below is Home Assistant's own. With pajikos's chart, change it to 8080, which is the port of that chart's Service.
#
# Every visitor gets error 400 until Home Assistant trusts cloudflared as a proxy, even though kflare reports the host as ok.
# Open Home Assistant at its local address, and go to Settings > System > Network > HTTP server:
#
#   1. Under "Reverse proxy", turn on "Trust X-Forwarded-For". Add the network of your cluster's Pods, such as 10.42.0.0/16,
#      to "Trusted proxies".
#   2. Under "IP banning", turn on "Enable IP banning", and set "Login attempts before ban" to 5.
#   3. Save. Home Assistant restarts. Confirm the new settings within five minutes, or it reverts them.
#
# Releases before 2026.8 take these settings from configuration.yaml instead. Later releases import this block only on their
# first start, and ignore it afterwards.
#
#   http:
#     use_x_forwarded_for: true
#     trusted_proxies: [10.42.0.0/16]
#     ip_ban_enabled: true
#     login_attempts_threshold: 5
#
# For Home Assistant OS, or another server outside the cluster, create a Service for its IP address or DNS name:
#
#   kubectl create service externalname home-assistant -n NAMESPACE --external-name 192.168.1.10
#
# Set the port below to the "Server port" in those settings. On a new Home Assistant OS, it is 80. Trust the addresses of your
# nodes instead of the Pods' network, because most clusters send outgoing traffic from the node's address. Home Assistant's log
# names the address of each proxy that it refuses.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: home-assistant
spec:
  ingressClassName: cloudflare-tunnel
  rules:
  - host: home.example.com
    http:
      paths:
      - {path: /, pathType: Prefix, backend: {service: {name: home-assistant, port: {number: 8123}}}}
