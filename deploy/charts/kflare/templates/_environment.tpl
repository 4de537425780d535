{{/*
The operator's settings. They are environment variables instead of flags, so that the token is on no command line, and so
that a flag in extraArgs overrides a value instead of repeating a flag.
*/}}
{{- define "kflare.environment" -}}
{{- $v := .Values -}}
{{- $controllers := ternary "resources,ingress,connector" "ingress,connector" $v.customResources -}}
{{- if $v.gatewayAPI.enabled }}{{ $controllers = print $controllers ",gateway" }}{{ end -}}
{{- if or $v.prepareUninstall (not $v.serveIngresses) }}{{ $controllers = ternary "resources" "none" $v.customResources }}{{ end -}}
{{- /* Empty entries are left out, so a value that may be 0 or false is converted to text first. An empty interval means off. */ -}}
{{- $plain := dict
    "CONTROLLERS" $controllers
    "CONTROLLER_DEPLOYMENT_NAME" (include "kflare.fullname" .)
    "CONTROLLER_CLASS" $v.ingressClass.controllerValue
    "INGRESS_CLASS" $v.ingressClass.name
    "GATEWAY_CONTROLLER_NAME" (ternary $v.gatewayAPI.controllerName "" $v.gatewayAPI.enabled)
    "CLUSTER_DOMAIN" $v.clusterDomain
    "HOST_OWNERSHIP" $v.hostOwnership
    "DOMAIN_FILTER" (join "," $v.domainFilters)
    "DNS_COMMENT_TEMPLATE" $v.dnsCommentTemplate
    "CLOUDFLARE_ACCOUNT" $v.cloudflare.accountRef
    "CLOUDFLARE_API_URL" $v.cloudflare.apiUrl
    "CLOUDFLARED_DEPLOYMENT_CONFIG" "/etc/kflare/cloudflared/config.json"
    "CLOUDFLARED_IMAGE" (include "kflare.cloudflaredImage" .)
    "CLOUDFLARED_IMAGE_PULL_POLICY" $v.cloudflared.image.pullPolicy
    "CLOUDFLARED_PROTOCOL" $v.cloudflared.protocol
    "CLOUDFLARED_REPLICA_COUNT" (toString $v.cloudflared.replicaCount)
    "OWNER_ID" $v.ownerID
    "REGISTRY_ZONE" $v.registryZone
    "CLUSTER_NAME" $v.clusterName
    "CLUSTER_PRIORITY" (int $v.clusterPriority)
    "FAILOVER" $v.failover
    "DEFAULT_DELETION_POLICY" $v.defaultDeletionPolicy
    "DELETION_GUARDS" (ternary "" "false" $v.deletionGuards)
    "PROTECT_DATA" (toString $v.protectData)
    "ADOPT_IDENTICAL" $v.adoptIdentical
    "INSTANCE_ID" $v.instanceID
    "DRIFT_CHECK_INTERVAL" (toString $v.driftCheckInterval | default "0")
    "HOST_CHECK_INTERVAL" (toString $v.hostCheckInterval | default "0")
    "RECONCILE_TIMEOUT" (toString $v.reconcileTimeout)
    "RENAME_GRACE_PERIOD" (toString $v.renameGracePeriod)
    "PUBLIC_IPV4_URL" $v.publicIPv4URL
    "PUBLIC_IPV6_URL" $v.publicIPv6URL
    "TOKEN_CHECK_INTERVAL" (toString $v.tokenCheckInterval)
    "TOKEN_EXPIRY_WARNING" (toString $v.tokenExpiryWarning)
    "CLOUDFLARE_RATE_LIMIT" (int $v.cloudflareRateLimit | toString)
    "MAX_CONCURRENT_RECONCILES" (int $v.maxConcurrentReconciles | toString)
    "LEADER_ELECTION_ID" (ternary "" $v.resolved.lease (eq $v.resolved.lease (include "kflare.sharedLease" .)))
    "TRUSTED_NAMESPACES" (join "," $v.trustedNamespaces)
    "WATCH_NAMESPACES" (join "," $v.watchNamespaces)
    "WATCH_SELECTOR" $v.watchSelector
    "SECRET_NAMESPACES" (join "," $v.resolved.secretNamespaces)
    "OBSERVE_ONLY" $v.observeOnly
    "LOG_LEVEL" $v.logging.level
    "LOG_FORMAT" $v.logging.format
    "HEALTH_PROBE_BIND_ADDRESS" (printf ":%v" $v.healthPort)
    "METRICS_BIND_ADDRESS" (ternary (printf ":%v" $v.metrics.port) "0" $v.metrics.enabled)
    "HTTPS_PROXY" $v.proxy.httpsProxy
    "NO_PROXY" $v.proxy.noProxy -}}
{{- if and $v.metrics.enabled $v.metrics.secure -}}
  {{- $_ := set $plain "METRICS_SECURE" "true" -}}
  {{- if $v.metrics.certSecret }}{{ $_ = set $plain "METRICS_CERT_PATH" "/etc/kflare/metrics" }}{{ end -}}
{{- end -}}
{{- if or $v.trustedCA.configMap $v.trustedCA.secret -}}
  {{- /* Either variable turns off the search for the public roots, so both are set. */ -}}
  {{- $_ := set $plain "SSL_CERT_DIR" "/etc/kflare/ca" -}}
  {{- $_ = set $plain "SSL_CERT_FILE" "/etc/ssl/certs/ca-certificates.crt" -}}
{{- end -}}
{{- $variables := dict "NAMESPACE" (dict "valueFrom" (dict "fieldRef" (dict "fieldPath" "metadata.namespace"))) -}}
{{- range $name, $value := $plain -}}
  {{- if $value }}{{ $_ := set $variables $name (dict "value" (toString $value)) }}{{ end -}}
{{- end -}}
{{- with $v.resolved.protectDataFrom }}{{ $_ := set $variables "PROTECT_DATA" (dict "valueFrom" .) }}{{ end -}}
{{- if include "kflare.mountedToken" . }}{{ $_ := set $variables "TOKEN_RELOAD_FILE" (dict "value" "/etc/kflare/token/token") }}{{ end -}}
{{- if $v.resolved.tunnel }}{{ $variables = merge $variables (include "kflare.tunnelVariables" . | fromYaml) }}{{ end -}}
{{- range $v.extraEnv }}{{ $_ := unset $variables .name }}{{ end -}}
{{- $list := list -}}
{{- range $name, $source := $variables }}{{ $list = append $list (set $source "name" $name) }}{{ end -}}
{{- concat $list $v.extraEnv | toYaml -}}
{{- end -}}

{{/* The arguments of the container, for what a variable cannot express. */}}
{{- define "kflare.arguments" -}}
{{- $v := .Values -}}
{{- $arguments := list "run" -}}
{{- if and $v.prepareUninstall (not $v.customResources) -}}
  {{- /* The Pod must become ready to show that the cleanup has finished, but may touch no Ingress again, whatever extraEnv says. */ -}}
  {{- $arguments = append $arguments "--controllers=none" -}}
{{- else -}}
  {{- /* kflare treats an empty variable as unset. */ -}}
  {{- if not (or $v.dnsCommentTemplate (contains "--dns-comment-template" (join " " $v.extraArgs))) -}}
    {{- $arguments = append $arguments "--dns-comment-template=" -}}
  {{- end -}}
  {{- range $v.cloudflared.extraArgs }}{{ $arguments = append $arguments (printf "--cloudflared-extra-args=%v" .) }}{{ end -}}
  {{- $arguments = concat $arguments (toStrings $v.extraArgs) -}}
{{- end -}}
{{- toJson $arguments -}}
{{- end -}}

{{/* The name and the key of the token's Secret, as JSON. Empty if the values give no token. */}}
{{- define "kflare.tokenSecret" -}}
{{- $c := .Values.cloudflare -}}
{{- if $c.secretRef.name }}{{ dict "name" $c.secretRef.name "key" $c.secretRef.apiTokenKey | toJson }}
{{- else if $c.apiToken }}{{ dict "name" (include "kflare.secretName" .) "key" "api-token" | toJson }}
{{- end -}}
{{- end -}}

{{/* Not empty if extraEnv or extraArgs give the default tunnel its own token or account ID. */}}
{{- define "kflare.overridesCredentials" -}}
{{- range .Values.extraEnv }}{{ if has .name (list "CLOUDFLARE_API_TOKEN" "CLOUDFLARE_ACCOUNT_ID") }}true{{ end }}{{ end -}}
{{- if regexMatch "--cloudflare-(api-token|account-id)" (join " " .Values.extraArgs) }}true{{ end -}}
{{- end -}}

{{/* The token's Secret, if the Pod mounts it so that a new token needs no restart. An account reads its Secret itself. */}}
{{- define "kflare.mountedToken" -}}
{{- if and .Values.resolved.tunnel (not .Values.cloudflareAccount.create) (not (include "kflare.overridesCredentials" .)) -}}
{{- include "kflare.tokenSecret" . -}}
{{- end -}}
{{- end -}}

{{- define "kflare.tunnelVariables" -}}
{{- $c := .Values.cloudflare -}}
{{- $ref := $c.secretRef -}}
{{- if and .Values.cloudflareAccount.create (not (include "kflare.overridesCredentials" .)) }}
CLOUDFLARE_ACCOUNT: {value: {{ quote .Values.cloudflareAccount.name }}}
{{- else }}
{{- with include "kflare.tokenSecret" . }}
CLOUDFLARE_API_TOKEN: {valueFrom: {secretKeyRef: {{ . }}}}
{{- end }}
{{- if and $ref.name $ref.accountIDKey }}
CLOUDFLARE_ACCOUNT_ID: {valueFrom: {secretKeyRef: {{ dict "name" $ref.name "key" $ref.accountIDKey | toJson }}}}
{{- else if $c.accountId }}
CLOUDFLARE_ACCOUNT_ID: {value: {{ $c.accountId | quote }}}
{{- end }}
{{- end }}
{{- if and $ref.name $ref.tunnelNameKey }}
CLOUDFLARE_TUNNEL_NAME: {valueFrom: {secretKeyRef: {{ dict "name" $ref.name "key" $ref.tunnelNameKey | toJson }}}}
{{- else }}
CLOUDFLARE_TUNNEL_NAME: {value: {{ $c.tunnelName | quote }}}
{{- end }}
{{- end -}}
