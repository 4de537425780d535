# Generated from kinds/logpush_job.toml by kindgen, do not edit.
apiVersion: v1
kind: Secret
metadata:
  name: log-destination
  namespace: default
stringData:
  destination: r2://logs/{DATE}?account-id=replace-account&access-key-id=replace-key-id&secret-access-key=replace-key
---
apiVersion: kflare.dev/v1alpha1
kind: LogpushJob
metadata:
  name: audit
  namespace: default
spec:
  accountRef:
    name: main
  name: audit
  dataset: audit_logs
  destinationSecretRef:
    name: log-destination
    key: destination
  outputOptions:
    fieldNames:
    - When
    - ActorEmail
    - ActionType
