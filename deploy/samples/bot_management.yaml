# Generated from kinds/bot_management.toml (sha256 7e935d71774362002265b9daf80aee531f57bbffb767fff0bf37e990ad238413) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: BotManagement
metadata:
  name: example-com
  namespace: default
spec:
  zoneRef:
    name: example-com
  aiBotsProtection: block
