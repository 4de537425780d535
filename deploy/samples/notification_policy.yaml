# Generated from kinds/notification_policy.toml (sha256 5ddbd00fc563238465245704a5049b82d1a8dc996441a277f325e2b423250f74) by kindgen, do not edit.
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
