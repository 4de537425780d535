# Each value has a description that starts with `--`, and may have a `@schema` line with JSON Schema keywords. After an
# edit, run deploy/generate.py, which turns them into values.schema.json and docs/reference/chart-values.md.

## Account and default tunnel

cloudflare:
  # -- ID of the Cloudflare account. With a token and `tunnelName`, kflare serves Ingresses through that tunnel.
  # @schema {"type": ["string", "number"]}
  accountId: ""
  # -- Name of the tunnel. kflare creates it if it does not exist.
  # @schema {"type": ["string", "number"]}
  tunnelName: ""
  # -- API token, which the chart stores in a Secret. `secretRef` keeps it out of the Helm release.
  apiToken: ""
  secretRef:
    # -- Existing Secret in the release's namespace that holds the token. A new token needs no restart.
    name: ""
    # -- Key of the token.
    apiTokenKey: api-token
    # -- Key of the account ID, to use instead of `accountId`.
    accountIDKey: ""
    # -- Key of the tunnel name, to use instead of `tunnelName`.
    tunnelNameKey: ""
  # -- Your own CloudflareAccount that supplies the token and the account ID instead.
  accountRef: ""
  # -- Base URL of the Cloudflare API, for a gateway or the sandbox. Applies to all accounts.
  apiUrl: ""

cloudflareAccount:
  # -- Create a CloudflareAccount from `cloudflare.accountId` and the token, for the default tunnel and all custom resources.
  # A first install needs `--wait`, or Helm may not know the kind yet. `helm uninstall` keeps the account and its Secret.
  create: false
  # -- Its name, which resources give in `accountRef`.
  # @schema {"pattern": "^[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?$"}
  name: main
  # -- Further fields of its spec, such as `networkGrants` or `tokenGrants`. They replace those that `trustedNamespaces` sets.
  spec: {}

ingressClass:
  # -- Create an IngressClass for the default tunnel.
  create: true
  # -- Name of the class.
  name: cloudflare-tunnel
  # -- The `spec.controller` of the IngressClasses that kflare serves. With this default, it also serves `kflare.dev/ingress`.
  controllerValue: strrl.dev/cloudflare-tunnel-ingress-controller
  # -- Make it the cluster's default class.
  # @schema {"enum": [true, false, "true", "false"]}
  isDefaultClass: false

# -- Routes of the chart's IngressClass and GatewayClass return 503 unless Access protects them.
requireAccess: false
# -- Comment on the DNS records of Ingresses and routes, as a Go template. Empty means no comment. `auto` is
# `managed by kflare, tunnel [{{.TunnelName}}]`, except for a release of STRRL's chart, which keeps that chart's comment.
dnsCommentTemplate: auto
# -- DNS domain of the cluster's Services.
clusterDomain: cluster.local
# -- The administrators' namespaces, besides the release's. Every other is then a tenant, which gets only its own Services and free
# hosts, and may not use the account of `cloudflareAccount.create`. Implies `hostOwnership=namespace`. Empty means no tenants.
# @schema namespaces
trustedNamespaces: []
# -- [Who may use a host](../host-ownership.md). `routes` refuses an Ingress's new path on a host of another namespace's route.
# `namespace` gives each host to one namespace, for all kinds. `shared` lets any namespace add paths. `auto` is `routes`, except for a
# release of STRRL's chart, which keeps `shared`.
# @schema {"enum": ["auto", "routes", "shared", "namespace"]}
hostOwnership: auto
# -- Serve only hosts in these domains. Empty means all.
domainFilters: []

## Ownership registry

# -- Name under which kflare records in Cloudflare what it holds, so that you can [rebuild or replace the cluster](../clusters.md).
# Keep it across rebuilds, and give each environment its own. Needs `registryZone`. Helm then refuses an upgrade that changes the
# default tunnel together with `ownerID` or `clusterName`, as another environment's values would. You can still change one at a time.
# Argo CD and `helm template` cannot see the release, so they cannot check this, and `helm rollback` does not.
# @schema {"pattern": "^([A-Za-z0-9][A-Za-z0-9._-]{0,47})?$"}
ownerID: ""
# -- Zone for the registry's TXT records, such as `example.com`. It must be the same in all clusters that use the account.
registryZone: ""
# -- Name of this cluster in the registry, to which kflare appends six hexadecimal digits. Defaults to the creation date of the
# release's namespace.
# @schema {"pattern": "^([A-Za-z0-9][A-Za-z0-9._-]{0,40})?$"}
clusterName: ""
# -- Rank of this cluster among those with the same `ownerID`. The highest writes the objects that several hold, and gets the
# hosts if each has [its own tunnel](../failover.md).
# @schema {"type": ["integer"], "minimum": -2147483648, "maximum": 2147483647}
clusterPriority: 0
# -- Move hosts to this cluster's tunnel when that of another cluster with the same `ownerID` has been down for two minutes.
failover: false

## Gateway API

gatewayAPI:
  # -- Serve Gateways and HTTPRoutes, and add the roles for them. Install the CRDs of Gateway API first. Turning it off
  # leaves the hosts of all routes public, and their finalizers in place, so delete the Gateways first.
  enabled: false
  # -- Name of the GatewayClass to create. Empty creates none.
  gatewayClassName: cloudflare-tunnel
  # -- The `spec.controllerName` of the GatewayClasses that kflare serves, and its finalizer on Gateways and routes. A second
  # installation needs its own, such as `kflare.dev/team-b`.
  # @schema {"pattern": "^kflare[.]dev/[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$", "not": {"enum": ["kflare.dev/finalizer", "kflare.dev/token-protection"]}}
  controllerName: kflare.dev/gateway
  # -- Replaces the default tunnel for the class: `{kind: Tunnel, namespace: edge, name: home}`, or
  # `{kind: CloudflareAccount, name: main}` for one tunnel per Gateway.
  # @schema {"properties": {"kind": {"enum": ["Tunnel", "CloudflareAccount"]}}, "dependencies": {"kind": ["name"], "name": ["kind"]}}
  parametersRef: {}

## Operator

# -- Manage kflare's custom resources. `false` serves only the default tunnel, without CRDs or access to Secrets in other
# namespaces. Several releases may enable it only with separate scopes. `auto` is true, except for a release of STRRL's chart.
# @schema {"enum": ["auto", true, false]}
customResources: auto
# -- Serve Ingresses. `auto` is true, except with a `watchSelector` and neither a default tunnel nor your own
# `ingressClass.controllerValue`.
# @schema {"enum": ["auto", true, false]}
serveIngresses: auto
# -- Report differences, but never write to Cloudflare or to Ingresses, Gateways and routes.
observeOnly: false
# -- With `observeOnly`, include the classes and cloudflared's Service, budget and ServiceMonitor. Set it to false beside another
# controller that has objects of these names. `auto` keeps those that the release already has. Argo CD and `helm template` cannot
# see them, so there `auto` equals `customResources`.
# @schema {"enum": ["auto", true, false]}
keepTunnelObjects: auto
# -- Time between checks for changes made in Cloudflare. Empty or 0 turns them off.
# @schema duration
driftCheckInterval: 1h
# -- Time between host checks, which compare each host with Cloudflare and feed the [alerts](../alerts.md). They only read, and use
# at most a tenth of `cloudflareRateLimit`. Empty or 0 turns them off, and also the watch of EndpointSlices.
# @schema duration
hostCheckInterval: 5m
# -- What deleting a resource does to its Cloudflare object, unless the resource has a policy of its own.
# @schema {"enum": ["delete", "retain"]}
defaultDeletionPolicy: delete
# -- Make a deletion wait if it would destroy more than the resource's own object.
deletionGuards: true
# -- Make a deletion wait if it would destroy data, keys or an identity that applying the manifest again would not bring back.
# `auto` is true unless `deletionGuards` is off. `true` also turns the guards on.
# @schema {"enum": ["auto", true, false]}
protectData: auto
# -- Adopt existing objects that already equal their spec. Set it while you rebuild a cluster that had no `ownerID`.
adoptIdentical: false
# -- Name of this installation in the refs of its rules, such as `staging`, if [several clusters have rules](../rules.md#share-a-zone-between-clusters)
# of the same names in one zone. Keep it across upgrades and rebuilds.
# @schema {"pattern": "^([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?)?$"}
instanceID: ""
# -- Time limit for one reconcile. 0 means none.
# @schema duration
reconcileTimeout: 5m
# -- How long a deleted resource waits for a renamed successor to take over its Cloudflare object.
# @schema duration
renameGracePeriod: 30s
# -- URL that tells the cluster's public IPv4 address, for DNSRecords with `contentFrom.publicIP`, such as `https://api.cloudflare.com/cdn-cgi/trace`.
publicIPv4URL: ""
# -- The same for IPv6.
publicIPv6URL: ""
# -- Time between checks of each account's token. 0 turns them off.
# @schema duration
tokenCheckInterval: 1h
# -- How long before a token expires kflare and the alert start to warn.
# @schema duration
tokenExpiryWarning: 336h
# -- Calls to Cloudflare per token in five minutes, unless its account has a `rateLimit`. 0 means no limit.
# @schema count
cloudflareRateLimit: 900
# -- Reconciles of one kind that may run at once.
# @schema count
maxConcurrentReconciles: 1

logging:
  # -- `error`, `warn`, `info`, `debug` or `trace`.
  # @schema {"type": ["string", "integer"], "pattern": "^(error|warn|info|debug|trace|[0-9]+)$"}
  level: info
  # -- Log format. `console` means `text`.
  # @schema {"enum": ["json", "text", "console"]}
  format: json

# -- Further arguments of `kflare run`. They take precedence over the values above.
extraArgs: []
# -- Further environment variables. They replace the chart's variables of the same name.
extraEnv: []

## Scope

# -- Manage only resources, Ingresses, Gateways and routes in these namespaces, and accounts whose token is in one. Empty means all.
# @schema namespaces
watchNamespaces: []
# -- Manage only custom resources, including accounts, whose labels match this selector. It does not apply to Ingresses or Gateway API.
watchSelector: ""
# -- Use Secrets only in these namespaces and the release's. Tokens, Tunnels and Workers with secret bindings must be there.
# @schema namespaces
secretNamespaces: []
# -- Name of the Lease. Defaults to `a634e97e.kflare.dev`, or to `<name>.kflare.dev` with `watchNamespaces`,
# `watchSelector` or `observeOnly`.
leaderElectionID: ""

## Release

# -- Which chart first installed this release. With `strrl`, objects keep the names and selector of STRRL's chart. `auto`
# asks the cluster. Argo CD and `helm template` cannot do that, so set it there.
# @schema {"enum": ["auto", "strrl", "none"]}
upgradeFrom: auto
# -- Remove the tunnel rules, DNS records, finalizers and cloudflared of Ingresses and Gateways, and stop serving them. Without
# `customResources`, only those of the default tunnel. Set it before `helm uninstall`.
prepareUninstall: false
# -- Replaces the chart's name in object names and labels.
nameOverride: ""
# -- Replaces the prefix of all object names.
fullnameOverride: ""

crds:
  # -- Install and upgrade the CRDs with the chart. A scoped release leaves them to another that already has them.
  enabled: true
  # -- Keep the CRDs on uninstall. Deleting a CRD deletes all resources of its kind.
  keep: true

rbac:
  # -- Create the roles, their bindings and the two [admission policies](../install.md#admission-policies).
  create: true
  # -- With `watchNamespaces`, grant access through a Role in each of them instead of cluster-wide.
  namespaced: true
  # -- Allow Secrets in every namespace, unless `secretNamespaces` or the Roles above limit them. `false` allows only the
  # release's. `auto` is true, unless the release ran a Go kflare that had such a limit.
  # @schema {"enum": ["auto", true, false]}
  clusterWideSecrets: auto
  # -- With `read`, the built-in `view`, `edit` and `admin` roles can read kflare's kinds, and you bind the ClusterRole `<name>-edit` to
  # those who may write them. `true` adds that role to `edit` and `admin`. `false` creates neither role. `auto` is `read`, except for
  # a release of the Go kflare, which keeps `true`. Argo CD and `helm template` cannot recognize such a release.
  # @schema {"enum": ["auto", "read", true, false]}
  aggregateToDefaultRoles: auto

serviceAccount:
  # -- Create the ServiceAccount.
  create: true
  # -- Its name. Defaults to the Deployment's name.
  name: ""
  # -- Its annotations.
  annotations: {}

## Pods

image:
  # -- Image repository.
  repository: localhost/kflare
  # -- Image tag. Defaults to the chart's `appVersion`.
  # @schema {"type": ["string", "number"]}
  tag: ""
  # -- Image digest, to use instead of the tag.
  digest: ""
  # -- Image pull policy.
  # @schema {"enum": ["Always", "IfNotPresent", "Never"]}
  pullPolicy: IfNotPresent

# -- Secrets for pulling the image.
imagePullSecrets: []
# -- Number of Pods. One is the leader and the others are standbys.
# @schema count
replicaCount: 1
# -- Requests and limits.
resources:
  requests: {cpu: 50m, memory: 64Mi}
  limits: {memory: 512Mi}
# -- Security context of the Pod. The defaults meet the `restricted` Pod Security Standard.
podSecurityContext:
  runAsNonRoot: true
  seccompProfile: {type: RuntimeDefault}
# -- Security context of the container.
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
# -- Port of the liveness and readiness probes.
# @schema port
healthPort: 8081
# -- Pod annotations.
podAnnotations: {}
# -- Pod labels.
podLabels: {}
# -- Priority class.
priorityClassName: ""
# -- Node selector.
nodeSelector: {}
# -- Tolerations.
tolerations: []
# -- Affinity.
affinity: {}
# -- Topology spread constraints.
topologySpreadConstraints: []
# -- Without `topologySpreadConstraints`, spread several replicas across nodes and zones where possible.
topologySpreadDefault: true
# -- Further volumes.
extraVolumes: []
# -- Further volume mounts.
extraVolumeMounts: []

podDisruptionBudget:
  # -- Create a PodDisruptionBudget if there can be several replicas.
  enabled: true
  # -- Number or percentage of Pods that may be evicted at once.
  # @schema {"type": ["integer", "string"]}
  maxUnavailable: 1

autoscaling:
  # -- Let a HorizontalPodAutoscaler replace `replicaCount`. It only adds standbys. `auto` keeps the one that the Go kflare's
  # chart created, and creates no other.
  # @schema {"enum": ["auto", true, false]}
  enabled: auto
  # -- Fewest replicas.
  minReplicas: 2
  # -- Most replicas.
  maxReplicas: 3
  # -- Target for CPU use, as a percentage of the request. 0 means none.
  # @schema {"type": ["integer", "string"]}
  targetCPUUtilizationPercentage: 80
  # -- Target for memory use, as a percentage of the request. 0 means none.
  # @schema {"type": ["integer", "string"]}
  targetMemoryUtilizationPercentage: 0
  # -- The autoscaler's `behavior`.
  behavior: {}

## Network

proxy:
  # -- Proxy for calls to Cloudflare, as `HTTPS_PROXY`. If the URL has a password, set the variable from a Secret in `extraEnv`.
  httpsProxy: ""
  # -- Hosts that bypass the proxy, as `NO_PROXY`.
  noProxy: ""

trustedCA:
  # -- ConfigMap with PEM certificates to trust in addition to the public roots. kflare reads it at startup.
  configMap: ""
  # -- Secret to use instead of the ConfigMap.
  secret: ""
  # -- Key of the certificates.
  key: ca.crt

networkPolicy:
  # -- Limit the operator to incoming metrics scrapes, and to DNS, the Kubernetes API and port 443 outgoing.
  enabled: false
  # -- Peers that may scrape metrics. Empty allows all.
  metricsFrom: []
  dns:
    # -- Peers that answer DNS queries.
    to:
      - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}
        podSelector: {matchLabels: {k8s-app: kube-dns}}
  apiServer:
    # -- Peers that serve the Kubernetes API. Empty allows all.
    to: []
    # -- Ports of the Kubernetes API, including the port of its endpoints.
    ports: [443, 6443]
  # -- Further egress rules, such as one for a proxy.
  extraEgress: []

## Monitoring

metrics:
  # -- Serve Prometheus metrics.
  enabled: true
  # -- Serve them over HTTPS, only to clients that may `get` the URL `/metrics`, as the ClusterRole `<name>-metrics-reader`
  # allows. `auto` is true, except for a release of STRRL's chart.
  # @schema {"enum": ["auto", true, false]}
  secure: auto
  # -- Secret with `tls.crt`, `tls.key` and, for the ServiceMonitor, `ca.crt`. Without it, the certificate is self-signed.
  certSecret: ""
  # -- Container port. `auto` is 8080, or 9090 for a release of STRRL's chart.
  # @schema port
  port: auto
  service:
    # -- Create the Service `<name>-metrics`.
    enabled: true
    # -- Its port. `auto` is 8080, or the container port for a release of STRRL's chart.
    # @schema port
    port: auto
  serviceMonitor:
    # -- Create a ServiceMonitor for the Prometheus Operator.
    enabled: false
    # -- Scrape interval.
    interval: 30s
    # -- Labels by which Prometheus selects it.
    labels: {}
    # -- Replaces the TLS settings, which verify the certificate only if `certSecret` is set.
    tlsConfig: {}
  prometheusRule:
    # -- Create a PrometheusRule with kflare's alerts.
    enabled: false
    # -- Labels by which Prometheus selects it.
    labels: {}
    # -- Address of your copy of `docs/alerts.md`, for the `runbook_url` of each alert.
    runbookURL: ""
    # -- `enabled`, `for` and `severity` of each alert in `docs/alerts.md`.
    # @schema {"additionalProperties": {"type": "object", "additionalProperties": false, "properties": {"enabled": {"type": "boolean"}, "for": {"type": "string", "pattern": "^([0-9]+(ms|[smhdwy]))*$"}, "severity": {"type": "string"}}}}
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
    # -- Create a ConfigMap with the Grafana dashboard.
    enabled: false
    # -- Its namespace. Defaults to the release's.
    namespace: ""
    # -- Labels by which Grafana's sidecar selects it.
    labels: {grafana_dashboard: "1"}

serviceMonitor:
  # -- Create ServiceMonitors for both kflare and the default tunnel's cloudflared.
  create: false
  # -- Labels of both.
  labels: {}
  # -- Scrape interval of both. Takes precedence over `metrics.serviceMonitor.interval`.
  interval: ""
  # -- Scrape timeout of both.
  scrapeTimeout: ""
  # -- Metric relabelings of both.
  metricRelabelings: []
  # -- Target relabelings of both.
  relabelings: []
  cloudflared:
    # -- Service label that names cloudflared's job.
    jobLabel: ""
    # -- Prefer cloudflared's labels to the target's.
    honorLabels: false
    # -- Scheme for scraping cloudflared.
    scheme: http

## cloudflared

cloudflared:
  image:
    # -- Image repository. By default, an existing cloudflared keeps its image and a new one runs `cloudflare/cloudflared`.
    repository: ""
    # -- Image tag. By default, that of the running image, or the version that kflare pins.
    # @schema {"type": ["string", "number"]}
    tag: ""
    # -- Image pull policy.
    # @schema {"enum": ["Always", "IfNotPresent", "Never"]}
    pullPolicy: IfNotPresent
  # -- Number of Pods for each tunnel, or `external` to leave it to an autoscaler. With one, a node drain interrupts the tunnel.
  # `auto` is 2. It is 1 for a release of STRRL's chart, and under required anti-affinity, where a second Pod needs a second node.
  # @schema {"type": ["integer", "string"], "minimum": 0, "pattern": "^([0-9]+|auto|external)$"}
  replicaCount: auto
  # -- Protocol for connections to Cloudflare: `auto`, `quic` or `http2`.
  protocol: auto
  # -- Further arguments, inserted between `tunnel` and `run`.
  extraArgs: []
  # -- Further environment variables. Use them for the flags that cloudflared accepts only after `run`.
  env: []
  # -- Secrets and ConfigMaps with further environment variables.
  envFrom: []
  # -- Pull Secrets for the image. They must exist in the namespace of each cloudflared.
  imagePullSecrets: []
  # -- Seconds that a stopping Pod has to finish its requests. By default, 30 or the `--grace-period` in `extraArgs`.
  # @schema {"type": ["integer", "string"], "minimum": 0, "pattern": "^[0-9]*$"}
  terminationGracePeriodSeconds: ""
  # -- Give the settings below, where they are empty, production defaults: requests, a read-only root file system, and the
  # security contexts that kflare otherwise adds with the next rollout. `auto` is true, except for a release of STRRL's chart, whose Pods this would restart.
  # @schema {"enum": ["auto", true, false]}
  productionDefaults: auto
  # -- Requests and limits.
  resources: {}
  # -- Security context of the container.
  securityContext: {}
  # -- Security context of the Pod.
  podSecurityContext: {}
  # -- Pod labels.
  podLabels: {}
  # -- Pod annotations.
  podAnnotations: {}
  # -- Node selector.
  nodeSelector: {}
  # -- Tolerations.
  tolerations: []
  # -- Affinity.
  affinity: {}
  # -- Without `affinity`, require a different node for each Pod of the default tunnel. Set `replicaCount` with it.
  podAntiAffinity: false
  # -- Strategy of the Deployment. By default `maxSurge` is 25% and `maxUnavailable` is 0, or 1 under required anti-affinity.
  strategy: {}
  # -- Topology spread constraints. By default, the Pods are spread across nodes where possible.
  topologySpreadConstraints: []
  # -- Priority class.
  priorityClassName: ""
  # -- Runtime class.
  runtimeClassName: ""
  # -- ServiceAccount. It must exist in the namespace of each cloudflared.
  serviceAccountName: ""
  # -- DNS settings. kflare adds the option `ndots: "2"` unless you set `ndots`.
  dnsConfig: {}
  # -- DNS policy.
  dnsPolicy: ""
  # -- Entries for the hosts file.
  hostAliases: []
  probes:
    # -- Liveness probe. By default, a Pod restarts after a minute without a connection.
    liveness: {}
    # -- Readiness probe. By default, a Pod is ready while it is connected.
    readiness: {}
    # -- Startup probe. The default allows 300 seconds, which the fallback to HTTP/2 needs where UDP is blocked.
    startup: {}
  # -- Volumes, such as a ConfigMap with the CA for `kflare.dev/ca-pool`. They apply to the cloudflared of every tunnel.
  volumes: []
  # -- Volume mounts.
  volumeMounts: []
  pdb:
    # -- Create a PodDisruptionBudget for the default tunnel's Pods. `auto` is true for several Pods with `productionDefaults`.
    # @schema {"enum": ["auto", true, false]}
    enabled: auto
    # -- Number or percentage of Pods that must stay available.
    # @schema {"type": ["integer", "string"]}
    minAvailable: ""
    # -- Number or percentage of Pods that may be evicted at once. It is 1 if neither is set.
    # @schema {"type": ["integer", "string"]}
    maxUnavailable: ""
