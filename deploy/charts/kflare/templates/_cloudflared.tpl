{{/*
cloudflared's image, or nothing if the values name none, so that an existing Deployment keeps its image. If they give only
a repository or only a tag, the rest comes from the running Deployment, so that an upgrade does not change the image.
*/}}
{{- define "kflare.cloudflaredImage" -}}
{{- $image := .Values.cloudflared.image -}}
{{- if or $image.repository $image.tag -}}
  {{- $official := "cloudflare/cloudflared:2026.12.2" -}}
  {{- $fork := "ghcr.io/strrl/cloudflared:2026.7.3-host-metrics.1" -}}
  {{- $base := ternary $fork $official (not (empty .Values.resolved.strrl)) -}}
  {{- with lookup "apps/v1" "Deployment" .Release.Namespace "controlled-cloudflared-connector" -}}
    {{- $base = dig "metadata" "annotations" "kflare.dev/image" (first .spec.template.spec.containers).image . -}}
  {{- end -}}
  {{- /* STRRL's build and Cloudflare's have different tags, so never complete one from the other. */ -}}
  {{- $given := printf "%s:%v" $image.repository $image.tag -}}
  {{- if regexMatch "strrl/cloudflared:|host-metrics" $given -}}
    {{- if not (regexMatch "strrl/cloudflared:|host-metrics" $base) }}{{ $base = $fork }}{{ end -}}
  {{- else if and (contains "host-metrics" $base) (or $image.tag (hasSuffix "cloudflare/cloudflared" $image.repository)) -}}
    {{- $base = $official -}}
  {{- end -}}
  {{- $version := regexFind "(:[^:/@]+)?(@[^/]+)?$" $base -}}
  {{- $image.repository | default (trimSuffix $version $base) -}}
  {{- ternary $version (printf ":%v" $image.tag) (empty $image.tag) -}}
{{- end -}}
{{- end -}}

{{/*
The file for --cloudflared-deployment-config. Its hash is stored on cloudflared's Deployment, so for the same values it
has the same bytes as in STRRL's chart: compact JSON with sorted keys, without the empty ones.
*/}}
{{- define "kflare.cloudflaredConfig" -}}
{{- $given := .Values.cloudflared -}}
{{- $defaults := dict -}}
{{- if $given.productionDefaults }}{{ $defaults = include "kflare.cloudflaredDefaults" . | fromYaml }}{{ end -}}
{{- if $given.podAntiAffinity -}}
  {{- $term := dict "topologyKey" "kubernetes.io/hostname" "labelSelector" (dict "matchLabels" (pick (include "kflare.connectorLabels" . | fromYaml) "app")) -}}
  {{- $_ := set $defaults "affinity" (dict "podAntiAffinity" (dict "requiredDuringSchedulingIgnoredDuringExecution" (list $term))) -}}
{{- end -}}
{{- $config := dict -}}
{{- range $key := list "affinity" "dnsConfig" "dnsPolicy" "env" "envFrom" "hostAliases" "imagePullSecrets" "nodeSelector" "podAnnotations" "podLabels" "podSecurityContext" "priorityClassName" "resources" "runtimeClassName" "securityContext" "serviceAccountName" "strategy" "tolerations" "topologySpreadConstraints" "volumeMounts" "volumes" -}}
  {{- with or (index $given $key) (index $defaults $key) }}{{ $_ := set $config $key . }}{{ end -}}
{{- end -}}
{{- /* 0 is a value here. */ -}}
{{- if not (has (toString $given.terminationGracePeriodSeconds) (list "" "<nil>")) -}}
  {{- $_ := set $config "terminationGracePeriodSeconds" (int $given.terminationGracePeriodSeconds) -}}
{{- end -}}
{{- $probes := dict -}}
{{- range $key := list "liveness" "readiness" "startup" -}}
  {{- with index $given.probes $key }}{{ $_ := set $probes $key . }}{{ end -}}
{{- end -}}
{{- if $probes }}{{ $_ := set $config "probes" $probes }}{{ end -}}
{{- toJson $config -}}
{{- end -}}

{{/* A change here restarts every cloudflared on upgrade. New defaults belong in kflare, which waits for the next rollout. */}}
{{- define "kflare.cloudflaredDefaults" -}}
resources:
  requests: {cpu: 10m, memory: 32Mi}
podSecurityContext:
  runAsNonRoot: true
  # Older images name their user, and the kubelet can only verify a number.
  runAsUser: 65532
  seccompProfile: {type: RuntimeDefault}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
{{- end -}}
