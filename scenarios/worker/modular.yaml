apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata:
  name: api
spec:
  accountRef: {name: main}
  name: api
  scriptConfigMapRef: {name: code, key: main.js}
  modules: [{key: lib.js}, {key: page.html}, {key: add.wasm}]
