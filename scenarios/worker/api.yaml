apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata:
  name: api
spec:
  accountRef: {name: main}
  name: api
  script: "export default { fetch() {} }"
