# Generated from kinds/bot_management.toml (sha256 cec648474e8b38234c4e8f1c01bb7660423d1272b750ec405dfb0cefe688328e) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: BotManagement
metadata:
  name: example-com
  namespace: default
spec:
  zoneRef:
    name: example-com
  aiBotsProtection: block
