apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata: {name: backend}
spec:
  accountRef: {name: main}
  name: backend
  compatibilityDate: "2025-09-01"
  script: |
    import { WorkerEntrypoint } from "cloudflare:workers";
    export class Admin extends WorkerEntrypoint {
      greet() { return "from the Admin entrypoint"; }
    }
    export default { fetch: () => new Response("from the default export") };
---
apiVersion: v1
kind: ConfigMap
metadata: {name: app}
data:
  main.js: |
    import { join } from "node:path";
    import { shout } from "./lib/shout.js";
    import legacy from "./legacy.cjs";
    import add from "./add.wasm";
    import text from "./greeting.txt";
    import data from "./bytes.bin";
    export default {
      async fetch(request, env) {
        await env.QUEUE.send("to the queue");
        const wasm = new WebAssembly.Instance(add).exports.add(40, 2);
        return Response.json({
          modules: { esm: shout("from esm"), commonjs: legacy.text, wasm, text, data: [...new Uint8Array(data)] },
          nodejsCompat: join("a", "b"),
          plainText: env.TEXT,
          json: env.CONFIG,
          secret: env.SECRET,
          kv: await env.KV.get("key"),
          r2: await (await env.R2.get("key")).text(),
          d1: await env.D1.prepare("SELECT text FROM notes").first("text"),
          service: await (await env.BACKEND.fetch(request)).text(),
          entrypoint: await env.ADMIN.greet(),
        });
      },
      scheduled() {},
    };
  shout: "export const shout = (text) => text.toUpperCase();"
  legacy.cjs: 'module.exports = { text: "from CommonJS" };'
  # Resembles the end of a part in a multipart upload.
  greeting.txt: "Grüße\r\n--\r\n"
binaryData:
  # (module (func (export "add") (param i32 i32) (result i32) local.get 0 local.get 1 i32.add))
  add.wasm: AGFzbQEAAAABBwFgAn9/AX8DAgEABwcBA2FkZAAACgkBBwAgACABags=
  bytes.bin: AP8NCg==
---
apiVersion: v1
kind: Secret
metadata: {name: app}
stringData: {password: "pässword\n"}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata: {name: app}
spec:
  accountRef: {name: main}
  name: app
  scriptConfigMapRef: {name: app, key: main.js}
  modules:
  - {key: shout, name: lib/shout.js}
  - {key: legacy.cjs}
  - {key: add.wasm}
  - {key: greeting.txt}
  - {key: bytes.bin}
  compatibilityDate: "2025-09-01"
  compatibilityFlags: [nodejs_compat]
  observability: {enabled: true, samplingPercent: 25}
  crons: ["*/5 * * * *"]
  bindings:
  - {name: TEXT, plainText: 'a "quoted" \ text'}
  - {name: CONFIG, json: {retries: 3, regions: [eu, us], nested: {enabled: true}}}
  - {name: SECRET, secretKeyRef: {name: app, key: password}}
  - {name: KV, kvNamespaceRef: {name: cache}}
  - {name: R2, r2BucketRef: {name: files}}
  - {name: D1, d1DatabaseRef: {name: users}}
  - {name: QUEUE, queueRef: {name: events}}
  - {name: BACKEND, service: {name: backend}}
  - {name: ADMIN, service: {name: backend, entrypoint: Admin}}
---
apiVersion: v1
kind: Secret
metadata: {name: classic}
stringData: {token: first}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata: {name: classic}
spec:
  accountRef: {name: main}
  name: classic
  format: serviceWorker
  script: |
    addEventListener("fetch", (event) => {
      event.respondWith(KV.get("key").then((value) => Response.json([TEXT, TOKEN, value])));
    });
  bindings:
  - {name: TEXT, plainText: hello}
  - {name: TOKEN, secretKeyRef: {name: classic, key: token}}
  - {name: KV, kvNamespaceRef: {name: cache}}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerRoute
metadata: {name: app}
spec: {zoneRef: {name: example-com}, pattern: app.example.com/*, workerScriptRef: {name: app}}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerRoute
metadata: {name: static}
spec: {zoneRef: {name: example-com}, pattern: app.example.com/static/*}
