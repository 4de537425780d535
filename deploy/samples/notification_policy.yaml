# Generated from kinds/notification_policy.toml (sha256 d4b01b9e9c2917dd3428e7dfe77befe1627a86ad4d511f9103f4fbf697e83560) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: NotificationPolicy
metadata:
  name: tunnel-down
  namespace: default
spec:
  accountRef:
    name: main
  name: Tunnel down
  alertType: tunnel_health_event
  emails:
  - ops@example.com
  filters:
    new_status:
    - TUNNEL_STATUS_TYPE_DOWN
  tunnels:
  - tunnelRef:
      name: edge
