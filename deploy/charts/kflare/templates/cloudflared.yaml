{{- /* Objects around cloudflared. kflare itself creates its Deployment and Secret. */ -}}
{{- include "kflare.resolve" . -}}
{{- $name := include "kflare.fullname" . -}}
{{- $monitor := .Values.resolved.cloudflaredMonitor -}}
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "kflare.metadata" (list . (print $name "-cloudflared-config")) | nindent 2 }}
data:
  config.json: |
    {{ include "kflare.cloudflaredConfig" . }}
{{- $service := "controlled-cloudflared-connector-headless" }}
{{- if and .Values.resolved.tunnel (include "kflare.includesTunnelObject" (list . "v1" "Service" .Release.Namespace $service)) }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $service }}
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- include "kflare.commonLabels" . | nindent 4 }}
    app.kubernetes.io/component: controlled-cloudflared
  {{- if not $monitor.create }}
  annotations: {prometheus.io/scrape: "true", prometheus.io/port: "44483"}
  {{- end }}
spec:
  clusterIP: None
  selector:
    {{- include "kflare.connectorLabels" . | nindent 4 }}
  ports:
    - {name: metrics, port: 44483, protocol: TCP}
{{- $budget := .Values.cloudflared.pdb }}
{{- if $budget.enabled }}
{{- if and $budget.minAvailable $budget.maxUnavailable }}
{{- fail "Set only one of cloudflared.pdb.minAvailable and cloudflared.pdb.maxUnavailable." }}
{{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "kflare.metadata" (list . "controlled-cloudflared-connector") | nindent 2 }}
spec:
  {{- if $budget.minAvailable }}
  minAvailable: {{ $budget.minAvailable }}
  {{- else }}
  maxUnavailable: {{ toString $budget.maxUnavailable | default 1 }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "kflare.connectorLabels" . | nindent 6 }}
{{- end }}
{{- if $monitor.create }}
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ $name }}-controlled-cloudflared
  namespace: {{ quote .Release.Namespace }}
  labels:
    {{- merge (dict) ($monitor.labels | default dict) (include "kflare.commonLabels" . | fromYaml) | toYaml | nindent 4 }}
spec:
  {{- with $monitor.jobLabel }}
  jobLabel: {{ quote . }}
  {{- end }}
  selector:
    matchLabels:
      {{- include "kflare.releaseLabels" . | nindent 6 }}
      app.kubernetes.io/component: controlled-cloudflared
  endpoints:
    - port: metrics
      path: /metrics
      {{- range $key := list "scheme" "interval" "scrapeTimeout" "honorLabels" "metricRelabelings" "relabelings" }}
      {{- with index $monitor $key }}
      {{- dict $key . | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
{{- end }}
{{- end }}
