# Every value that the chart of the Go kflare v0.6.5 accepts. `--reuse-values` passes them all.
affinity: {}
allowDefaultNamespace: false
autoscaling:
  behavior:
    scaleUp: {stabilizationWindowSeconds: 120}
  enabled: true
  maxReplicas: 3
  minReplicas: 2
  targetCPUUtilizationPercentage: 80
  targetMemoryUtilizationPercentage: null
cloudflareRateLimit: 900
crds: {enabled: true, keep: true}
defaultDeletionPolicy: delete
driftCheckInterval: 1h
extraArgs: []
extraEnv: []
extraVolumeMounts: []
extraVolumes: []
fullnameOverride: ''
healthPort: 8081
image: {digest: '', pullPolicy: IfNotPresent, repository: ghcr.io/jonathangraniero/kflare, tag: ''}
imagePullSecrets: []
instanceID: staging
leaderElection: true
leaderElectionID: ''
logging: {format: json, level: info}
maxConcurrentReconciles: 1
metrics:
  certSecret: ''
  enabled: true
  grafanaDashboard:
    enabled: false
    labels: {grafana_dashboard: '1'}
    namespace: ''
  port: 8080
  prometheusRule:
    alerts:
      KflareCloudflareErrors: {enabled: true, for: 30m, severity: warning}
      KflareDown: {enabled: true, for: 5m, severity: critical}
      KflareDriftCorrected: {enabled: true, for: '', severity: info}
      KflareRateLimited: {enabled: true, for: '', severity: warning}
      KflareReconcileErrors: {enabled: true, for: 30m, severity: warning}
      KflareResourcesNotReady: {enabled: true, for: 30m, severity: warning}
      KflareTokenExpiresSoon: {enabled: true, for: '', severity: warning}
      KflareWorkqueueBacklog: {enabled: true, for: 1h, severity: warning}
    enabled: false
    labels: {}
    runbookURL: https://example.com/runbook
  secure: true
  service: {enabled: true, port: 8080}
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}
    tlsConfig: {}
nameOverride: ''
networkPolicy:
  apiServer:
    ports: [443, 6443]
    to: []
  dns:
    to:
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: kube-system}
      podSelector:
        matchLabels: {k8s-app: kube-dns}
  enabled: false
  extraEgress: []
  metricsFrom: []
nodeSelector: {}
observeOnly: false
podAnnotations: {}
podDisruptionBudget: {enabled: true, maxUnavailable: 1}
podLabels: {}
podSecurityContext:
  runAsNonRoot: true
  seccompProfile: {type: RuntimeDefault}
priorityClassName: ''
rbac: {aggregateToDefaultRoles: true, clusterWideSecrets: false, create: true, namespaced: true}
reconcileTimeout: 5m
renameGracePeriod: 30s
replicaCount: 1
resources:
  limits: {cpu: '1', memory: 512Mi}
  requests: {cpu: 100m, memory: 64Mi}
secretNamespaces: []
securityContext:
  allowPrivilegeEscalation: false
  capabilities:
    drop: [ALL]
  readOnlyRootFilesystem: true
serviceAccount:
  annotations: {}
  create: true
  name: ''
tokenCheckInterval: 1h
tokenExpiryWarning: 336h
tolerations: []
topologySpreadConstraints: []
topologySpreadDefault: true
trustedCA: {configMap: '', key: ca.crt, secret: ''}
watchNamespaces: []
watchSelector: ''
