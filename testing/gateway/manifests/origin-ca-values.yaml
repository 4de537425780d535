# Chart values. The volume has no `items`, so kflare cannot know the names of its files.
cloudflared:
  volumes: [{name: origin-ca, configMap: {name: origin-ca}}]
  volumeMounts: [{name: origin-ca, mountPath: /etc/origin-ca, readOnly: true}]
