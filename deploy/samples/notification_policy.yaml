# Generated from kinds/notification_policy.toml (sha256 b44b886b56a65c30d7631348957f09ada742e6173449b9c23f1b58d8cc5405ad) by kindgen, do not edit.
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
