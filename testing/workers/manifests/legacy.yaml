# Has the name of the Worker in ../wrangler.
apiVersion: kflare.dev/v1alpha1
kind: WorkerScript
metadata: {name: legacy}
spec:
  accountRef: {name: main}
  name: legacy
  compatibilityDate: "2025-09-01"
  script: |
    export default {
      fetch: (request, env) => Response.json({ code: "kflare", ...env }),
      scheduled() {},
    };
  bindings:
  - {name: STAGE, plainText: new}
