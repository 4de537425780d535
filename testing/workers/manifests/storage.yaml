# Each name in Cloudflare differs from the resource's, so that a binding cannot use the wrong one.
apiVersion: kflare.dev/v1alpha1
kind: KVNamespace
metadata: {name: cache}
spec: {accountRef: {name: main}, title: App cache}
---
apiVersion: kflare.dev/v1alpha1
kind: R2Bucket
metadata: {name: files}
spec: {accountRef: {name: main}, name: app-files, jurisdiction: eu, storageClass: InfrequentAccess}
---
apiVersion: kflare.dev/v1alpha1
kind: D1Database
metadata: {name: users}
spec: {accountRef: {name: main}, name: app-users, jurisdiction: eu, readReplication: auto}
---
apiVersion: kflare.dev/v1alpha1
kind: Queue
metadata: {name: events}
spec: {accountRef: {name: main}, name: app-events, deliveryDelay: 7, messageRetentionPeriod: 3600}
