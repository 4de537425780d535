# Every optional object and setting.
cloudflare:
  accountId: 0123456789abcdef0123456789abcdef
  tunnelName: home
  secretRef: {name: token}
  apiUrl: https://gateway.example.com/client/v4
cloudflareAccount: {create: true, name: everything}
ownerID: production
registryZone: example.com
clusterName: blue
clusterPriority: 1
failover: true
protectData: true
image: {repository: registry.example.com/kflare, digest: "sha256:0000000000000000000000000000000000000000000000000000000000000000"}
imagePullSecrets: [{name: registry}]
replicaCount: 2
priorityClassName: system-cluster-critical
podLabels: {team: edge}
podAnnotations: {example.com/owner: edge}
serviceAccount: {name: operator, annotations: {example.com/owner: edge}}
extraArgs: [--log-level=debug]
extraEnv: [{name: LOG_FORMAT, value: text}]
extraVolumes: [{name: scratch, emptyDir: {}}]
extraVolumeMounts: [{name: scratch, mountPath: /scratch}]
proxy: {httpsProxy: "http://proxy.example.com:3128", noProxy: .cluster.local}
trustedCA: {configMap: company-ca}
networkPolicy:
  enabled: true
  metricsFrom: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
  extraEgress: [{ports: [{port: 3128}]}]
metrics:
  certSecret: metrics-tls
  prometheusRule: {enabled: true}
  grafanaDashboard: {enabled: true}
serviceMonitor: {create: true, labels: {release: prometheus}}
cloudflared:
  image: {repository: cloudflare/cloudflared, tag: 2026.7.3}
  replicaCount: 2
  extraArgs: [--grace-period=60s]
  env: [{name: TUNNEL_POST_QUANTUM, value: "true"}]
  imagePullSecrets: [{name: mirror}]
