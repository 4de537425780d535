# Generated from kinds/notification_webhook.toml (sha256 cbb56dcbd07b48e8ebabf10a78f8fa3f64935c7bfd49946f9288171559c8bcc5) by kindgen, do not edit.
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
