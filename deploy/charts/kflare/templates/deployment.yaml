{{- include "kflare.resolve" . -}}
{{- $v := .Values -}}
{{- $name := include "kflare.fullname" . -}}
{{- $version := ternary (printf ":%v" ($v.image.tag | default .Chart.AppVersion)) (printf "@%s" $v.image.digest) (empty $v.image.digest) -}}
{{- $ca := $v.trustedCA -}}
{{- if and $ca.configMap $ca.secret }}{{ fail "Set only one of trustedCA.configMap and trustedCA.secret." }}{{ end -}}
{{- $certificate := and $v.metrics.enabled $v.metrics.secure $v.metrics.certSecret -}}

{{- $mounts := list (dict "name" "cloudflared-config" "mountPath" "/etc/kflare/cloudflared" "readOnly" true) -}}
{{- if or $ca.configMap $ca.secret }}{{ $mounts = append $mounts (dict "name" "trusted-ca" "mountPath" "/etc/kflare/ca" "readOnly" true) }}{{ end -}}
{{- if $certificate }}{{ $mounts = append $mounts (dict "name" "metrics-certificate" "mountPath" "/etc/kflare/metrics" "readOnly" true) }}{{ end -}}
{{- $token := include "kflare.mountedToken" . -}}
{{- if $token }}{{ $mounts = append $mounts (dict "name" "cloudflare-api-token" "mountPath" "/etc/kflare/token" "readOnly" true) }}{{ end -}}
{{- $container := dict
    "image" (print $v.image.repository $version)
    "imagePullPolicy" $v.image.pullPolicy
    "env" (include "kflare.environment" . | fromYamlArray)
    "resources" ($v.resources | default dict)
    "securityContext" ($v.securityContext | default dict)
    "terminationMessagePolicy" "FallbackToLogsOnError"
    "volumeMounts" (concat $mounts $v.extraVolumeMounts) -}}
{{- include "kflare.checkPin" (list . $container.env) -}}

{{- /* kflare reads the file only at startup. With new Pods, the upgrade also waits until a new token is in use. */ -}}
{{- $checksum := list (include "kflare.cloudflaredConfig" .) $v.cloudflare.apiToken | toJson | sha256sum -}}
{{- $annotations := merge (dict "checksum/config" $checksum) $v.podAnnotations -}}

{{- $liveLease := ternary $v.resolved.lease (include "kflare.sharedLease" .) (empty $v.resolved.live) -}}
{{- range dig "spec" "template" "spec" "containers" list $v.resolved.live -}}
  {{- range .env }}{{ if eq .name "LEADER_ELECTION_ID" }}{{ $liveLease = toString .value }}{{ end }}{{ end -}}
{{- end -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "kflare.metadata" (list . $name) | nindent 2 }}
  {{- with $v.resolved.previousImage }}
  annotations:
    kflare.dev/previous-image: {{ quote . }}
    {{- if $v.resolved.previousSecretLimit }}
    kflare.dev/previous-secret-limit: "true"
    {{- end }}
  {{- end }}
spec:
  {{- if not $v.autoscaling.enabled }}
  replicas: {{ ternary 1 (int $v.replicaCount) $v.prepareUninstall }}
  {{- end }}
  strategy:
    type: RollingUpdate
    {{- /*
    The old Pods stop first if they may hold no Lease or another one, or if `kflare uninstall` waits for theirs.
    Server-side apply cannot switch an existing Deployment to the type Recreate.
    */}}
    {{- if or $v.prepareUninstall $v.resolved.replacing (ne $liveLease $v.resolved.lease) (and $v.resolved.strrl (not $v.resolved.live)) }}
    rollingUpdate: {maxSurge: 0, maxUnavailable: 100%}
    {{- else }}
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
    {{- end }}
  selector:
    matchLabels:
      {{- include "kflare.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- merge (include "kflare.selectorLabels" . | fromYaml) $v.podLabels | toYaml | nindent 8 }}
      annotations:
        {{- toYaml $annotations | nindent 8 }}
    spec:
      serviceAccountName: {{ include "kflare.serviceAccountName" . | quote }}
      enableServiceLinks: false
      {{- if $v.prepareUninstall }}
      initContainers:
        - name: uninstall
          {{- /* Without custom resources, the cluster's Tunnels belong to another release. */}}
          args: [uninstall, --yes, --allow-unused{{ if not $v.customResources }}, --default-tunnel-only{{ end }}]
          {{- toYaml $container | nindent 10 }}
      {{- end }}
      containers:
        - name: manager
          args: {{ include "kflare.arguments" . }}
          ports:
            - {name: health, containerPort: {{ int $v.healthPort }}, protocol: TCP}
            {{- if $v.metrics.enabled }}
            - {name: metrics, containerPort: {{ int $v.metrics.port }}, protocol: TCP}
            {{- end }}
          livenessProbe:
            httpGet: {path: /healthz, port: health}
            initialDelaySeconds: 10
            periodSeconds: 20
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /readyz, port: health}
            periodSeconds: 5
            timeoutSeconds: 5
          {{- toYaml $container | nindent 10 }}
      volumes:
        - name: cloudflared-config
          configMap: {name: {{ printf "%s-cloudflared-config" $name | quote }}}
        {{- with $ca.configMap }}
        - name: trusted-ca
          configMap: {name: {{ quote . }}, items: [{key: {{ quote $ca.key }}, path: ca.crt}]}
        {{- end }}
        {{- with $ca.secret }}
        - name: trusted-ca
          secret: {secretName: {{ quote . }}, items: [{key: {{ quote $ca.key }}, path: ca.crt}]}
        {{- end }}
        {{- with $certificate }}
        - name: metrics-certificate
          secret: {secretName: {{ quote . }}}
        {{- end }}
        {{- with $token }}{{ $secret := fromJson . }}
        - name: cloudflare-api-token
          secret: {secretName: {{ quote $secret.name }}, items: [{key: {{ quote $secret.key }}, path: token}]}
        {{- end }}
        {{- with $v.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with $v.podSecurityContext }}
      securityContext:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- range $key := list "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" "affinity" "topologySpreadConstraints" }}
      {{- with index $v $key }}
      {{- dict $key . | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      {{- if and $v.resolved.several $v.topologySpreadDefault (not $v.topologySpreadConstraints) }}
      topologySpreadConstraints:
        {{- range list "kubernetes.io/hostname" "topology.kubernetes.io/zone" }}
        - topologyKey: {{ . }}
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "kflare.selectorLabels" $ | nindent 14 }}
        {{- end }}
      {{- end }}
