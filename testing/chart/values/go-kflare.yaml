# Values for the Go kflare's chart, with its image.
image: {repository: ghcr.io/jonathangraniero/kflare, tag: 0.5.0}
autoscaling: {enabled: true, minReplicas: 2, maxReplicas: 10, targetMemoryUtilizationPercentage: null}
leaderElection: true
leaderElectionID: ""
watchNamespaces: []
watchSelector: ""
rbac: {create: true, namespaced: true}
defaultDeletionPolicy: retain
driftCheckInterval: ""
reconcileTimeout: 0s
renameGracePeriod: 30s
tokenCheckInterval: 1h
cloudflareRateLimit: 900
maxConcurrentReconciles: 2
logging: {level: debug, format: console}
metrics:
  port: 8443
  serviceMonitor: {enabled: true, labels: {release: prometheus}}
  prometheusRule:
    enabled: true
    alerts:
      KflareTokenExpiresSoon: {enabled: true, for: "", severity: warning}
resources:
  requests: {memory: 384Mi}
  limits: {cpu: "1"}
trustedCA: {secret: company-ca}
