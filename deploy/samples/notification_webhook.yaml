# Generated from kinds/notification_webhook.toml by kindgen, do not edit.
apiVersion: v1
kind: Secret
metadata:
  name: on-call-webhook
  namespace: default
stringData:
  url: https://alerts.example.com/cloudflare
  secret: replace-with-a-secret
---
apiVersion: kflare.dev/v1alpha1
kind: NotificationWebhook
metadata:
  name: on-call
  namespace: default
spec:
  accountRef:
    name: main
  name: On call
  urlSecretRef:
    name: on-call-webhook
    key: url
  secretRef:
    name: on-call-webhook
    key: secret
