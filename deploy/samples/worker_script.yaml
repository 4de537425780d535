# Generated from kinds/worker_script.toml by kindgen, do not edit.
apiVersion: v1
kind: ConfigMap
metadata:
  name: counter
  namespace: default
  annotations:
    # Flux would take the script's template literals for its own variables.
    kustomize.toolkit.fluxcd.io/substitute: disabled
data:
  index.js: |
    import banner from "./banner.txt";
    export default {
      async fetch(request, env) {
        if (request.headers.get("x-api-key") !== env.API_KEY) return new Response("Forbidden", { status: 403 });
        const visits = Number(await env.SESSIONS.get("visits")) + 1;
        await env.SESSIONS.put("visits", String(visits));
        return new Response(`${banner} ${visits}`);
      },
      async scheduled(event, env) {
        await env.SESSIONS.delete("visits");
      },
    };
  banner.txt: "Visits today:"
---
apiVersion: v1
kind: Secret
metadata:
  name: counter
  namespace: default
stringData:
  api-key: replace-with-a-random-key
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata:
  name: counter
  namespace: default
spec:
  accountRef:
    name: main
  name: counter
  scriptConfigMapRef:
    name: counter
    key: index.js
  modules:
  - key: banner.txt
  compatibilityDate: "2025-09-01"
  bindings:
  - name: API_KEY
    secretKeyRef:
      name: counter
      key: api-key
  - name: SESSIONS
    kvNamespaceRef:
      name: sessions
  - name: MEDIA
    r2BucketRef:
      name: media
  - name: ORDERS
    d1DatabaseRef:
      name: orders
  - name: JOBS
    queueRef:
      name: jobs
  crons:
  - 0 0 * * *
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata:
  name: hello
  namespace: default
spec:
  accountRef:
    name: main
  name: hello
  script: "export default { fetch: (request, env) => new Response(env.GREETING) };"
  compatibilityDate: "2025-09-01"
  bindings:
  - name: GREETING
    plainText: Hello from kflare
