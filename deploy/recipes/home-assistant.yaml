# Home Assistant, public. Replace the host and the Service, and apply this in Home Assistant's namespace.
#
#   https://home.example.com/                public
#   https://home.example.com/api/websocket   public
#
# Its mobile apps cannot pass Access, so only its own login keeps strangers out. Before you apply this, finish its onboarding,
# and turn on two-factor authentication for every user.
#
# It answers 400 until configuration.yaml trusts cloudflared's Pods. Replace the network with that of your cluster's Pods:
#
#   http:
#     use_x_forwarded_for: true
#     trusted_proxies: [10.42.0.0/16]
#     ip_ban_enabled: true
#     login_attempts_threshold: 5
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
