# Generated from kinds/notification_policy.toml by kindgen, do not edit.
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
