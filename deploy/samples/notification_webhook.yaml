# Generated from kinds/notification_webhook.toml (sha256 ae3215db21ef7a2408e733b88fdd63efa140e630b236b726146497ee40980818) by kindgen, do not edit.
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
