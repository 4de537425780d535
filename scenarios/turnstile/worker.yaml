apiVersion: kflare.dev/v1alpha1
kind: TurnstileWidget
metadata: {name: signup}
spec: {accountRef: {name: main}, name: signup, domains: [example.com]}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata: {name: verify}
spec:
  accountRef: {name: main}
  name: verify
  script: "export default {fetch() {}}"
  bindings: [{name: SECRET, secretKeyRef: {name: signup, key: secret}}]
