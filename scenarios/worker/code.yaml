apiVersion: v1
kind: ConfigMap
metadata:
  name: code
data:
  main.js: |
    import { x } from "./lib.js";
    export default { fetch: () => new Response(x) };
  lib.js: export const x = "hi";
  page.html: <p>hi</p>
binaryData:
  add.wasm: AGFzbQEAAAA=
