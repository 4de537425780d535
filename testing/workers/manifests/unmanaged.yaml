# These name a Worker that only Wrangler deploys. The Zone is the exported one.
apiVersion: kflare.dev/v1alpha1
kind: WorkerRoute
metadata: {name: unmanaged}
spec: {zoneRef: {name: example-org}, pattern: example.org/chat/*, workerName: unmanaged}
---
apiVersion: kflare.dev/v1alpha1
kind: WorkerCustomDomain
metadata: {name: unmanaged}
spec: {zoneRef: {name: example-org}, hostname: chat.example.org, workerName: unmanaged}
