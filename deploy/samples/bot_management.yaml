# Generated from kinds/bot_management.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: BotManagement
metadata:
  name: example-com
  namespace: default
spec:
  zoneRef:
    name: example-com
  aiBotsProtection: block
