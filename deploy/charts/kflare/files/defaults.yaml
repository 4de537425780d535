# Generated from deploy/charts/kflare by deploy/generate.py, do not edit.
cloudflare:
  accountId: ""
  tunnelName: ""
  apiToken: ""
  secretRef:
    name: ""
    apiTokenKey: api-token
    accountIDKey: ""
    tunnelNameKey: ""
  accountRef: ""
  apiUrl: ""
cloudflareAccount:
  create: false
  name: main
  spec: {}
ingressClass:
  create: true
  name: cloudflare-tunnel
  controllerValue: strrl.dev/cloudflare-tunnel-ingress-controller
  isDefaultClass: false
requireAccess: false
dnsCommentTemplate: auto
clusterDomain: cluster.local
trustedNamespaces: []
hostOwnership: auto
domainFilters: []
ownerID: ""
registryZone: ""
clusterName: ""
clusterPriority: 0
failover: false
gatewayAPI:
  enabled: false
  gatewayClassName: cloudflare-tunnel
  controllerName: kflare.dev/gateway
  parametersRef: {}
customResources: auto
serveIngresses: auto
observeOnly: false
keepTunnelObjects: auto
driftCheckInterval: 1h
hostCheckInterval: 5m
defaultDeletionPolicy: delete
deletionGuards: true
protectData: auto
adoptIdentical: false
instanceID: ""
reconcileTimeout: 5m
renameGracePeriod: 30s
publicIPv4URL: ""
publicIPv6URL: ""
tokenCheckInterval: 1h
tokenExpiryWarning: 336h
cloudflareRateLimit: 900
maxConcurrentReconciles: 1
logging:
  level: info
  format: json
extraArgs: []
extraEnv: []
watchNamespaces: []
watchSelector: ""
secretNamespaces: []
leaderElectionID: ""
upgradeFrom: auto
prepareUninstall: false
nameOverride: ""
fullnameOverride: ""
crds:
  enabled: true
  keep: true
rbac:
  create: true
  namespaced: true
  clusterWideSecrets: auto
  aggregateToDefaultRoles: auto
serviceAccount:
  create: true
  name: ""
  annotations: {}
image:
  repository: localhost/kflare
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []
replicaCount: 1
resources:
  requests: {cpu: 50m, memory: 64Mi}
  limits: {memory: 512Mi}
podSecurityContext:
  runAsNonRoot: true
  seccompProfile: {type: RuntimeDefault}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
healthPort: 8081
podAnnotations: {}
podLabels: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
topologySpreadConstraints: []
topologySpreadDefault: true
extraVolumes: []
extraVolumeMounts: []
podDisruptionBudget:
  enabled: true
  maxUnavailable: 1
autoscaling:
  enabled: auto
  minReplicas: 2
  maxReplicas: 3
  targetCPUUtilizationPercentage: 80
  targetMemoryUtilizationPercentage: 0
  behavior: {}
proxy:
  httpsProxy: ""
  noProxy: ""
trustedCA:
  configMap: ""
  secret: ""
  key: ca.crt
networkPolicy:
  enabled: false
  metricsFrom: []
  dns:
    to:
      - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
        podSelector: {matchLabels: {k8s-app: kube-dns}}
  apiServer:
    to: []
    ports: [443, 6443]
  extraEgress: []
metrics:
  enabled: true
  secure: auto
  certSecret: ""
  port: auto
  service:
    enabled: true
    port: auto
  serviceMonitor:
    enabled: false
    interval: 30s
    labels: {}
    tlsConfig: {}
  prometheusRule:
    enabled: false
    labels: {}
    runbookURL: ""
    alerts:
      KflareDown: {enabled: true, for: 5m, severity: critical}
      KflareNoLeader: {enabled: true, for: 5m, severity: critical}
      KflareHostDown: {enabled: true, for: 5m, severity: critical}
      KflareHostNeverWorked: {enabled: true, for: 5m, severity: warning}
      KflareHostGone: {enabled: true, for: 5m, severity: info}
      KflareHostOpen: {enabled: true, for: 5m, severity: critical}
      KflareHostWithoutEndpoints: {enabled: true, for: 15m, severity: warning}
      KflareProbeFailing: {enabled: true, for: 10m, severity: critical}
      KflareLoginBypassed: {enabled: true, for: 10m, severity: critical}
      KflareHostCheckStale: {enabled: true, for: 0s, severity: warning}
      KflareHostCheckIncomplete: {enabled: true, for: 1h, severity: warning}
      KflareStandbyNotReady: {enabled: true, for: 15m, severity: warning}
      KflareStandbyServing: {enabled: true, for: 15m, severity: warning}
      KflareOriginUnhealthy: {enabled: true, for: 5m, severity: warning}
      KflareReconcileErrors: {enabled: true, for: 30m, severity: warning}
      KflareWorkqueueBacklog: {enabled: true, for: 1h, severity: warning}
      KflareCloudflareErrors: {enabled: true, for: 30m, severity: warning}
      KflareTokenRejected: {enabled: true, for: 30m, severity: warning}
      KflareTokenExpiresSoon: {enabled: true, for: 0s, severity: warning}
      KflareRateLimited: {enabled: true, for: 0s, severity: warning}
      KflareBudgetLow: {enabled: true, for: 15m, severity: warning}
      KflareResourcesNotReady: {enabled: true, for: 30m, severity: warning}
      KflareConnectorUnavailable: {enabled: true, for: 1m, severity: critical}
      KflareDriftCorrected: {enabled: true, for: 0s, severity: info}
      KflareDriftBehind: {enabled: true, for: 30m, severity: warning}
      KflareRegistryUnavailable: {enabled: true, for: 30m, severity: warning}
      KflareSeveralClusters: {enabled: true, for: 1h, severity: warning}
  grafanaDashboard:
    enabled: false
    namespace: ""
    labels: {grafana_dashboard: "1"}
serviceMonitor:
  create: false
  labels: {}
  interval: ""
  scrapeTimeout: ""
  metricRelabelings: []
  relabelings: []
  cloudflared:
    jobLabel: ""
    honorLabels: false
    scheme: http
cloudflared:
  image:
    repository: ""
    tag: ""
    pullPolicy: IfNotPresent
  replicaCount: auto
  protocol: auto
  extraArgs: []
  env: []
  envFrom: []
  imagePullSecrets: []
  terminationGracePeriodSeconds: ""
  productionDefaults: auto
  resources: {}
  securityContext: {}
  podSecurityContext: {}
  podLabels: {}
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}
  podAntiAffinity: false
  strategy: {}
  topologySpreadConstraints: []
  priorityClassName: ""
  runtimeClassName: ""
  serviceAccountName: ""
  dnsConfig: {}
  dnsPolicy: ""
  hostAliases: []
  probes:
    liveness: {}
    readiness: {}
    startup: {}
  volumes: []
  volumeMounts: []
  pdb:
    enabled: auto
    minAvailable: ""
    maxUnavailable: ""
