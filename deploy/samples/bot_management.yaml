# Generated from kinds/bot_management.toml (sha256 a7498cb775a8c09b6bee88ef2e1b263d41c7c950755b5064586a6979eb6a249b) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: BotManagement
metadata:
  name: example-com
  namespace: default
spec:
  zoneRef:
    name: example-com
  aiBotsProtection: block
