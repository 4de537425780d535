apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata: {name: shop}
spec:
  accountRef: {name: main}
  name: shop
  compatibilityDate: "2025-09-01"
  script: "export default { fetch() {} };"
  bindings: [{name: SHOP, hyperdriveRef: {name: shop}}]
