{{- include "kflare.resolve" . }}
{{- $rule := .Values.metrics.prometheusRule }}
{{- if and .Values.metrics.enabled $rule.enabled }}
{{- $job := include "kflare.metricsName" . }}
{{- $release := printf "job=%q,namespace=%q" $job .Release.Namespace }}
{{- /* Helm 3 cannot parse a duration, but it can add one to a time. */}}
{{- $start := toDate "2006" "2000" }}
{{- $warning := toString .Values.tokenExpiryWarning | default (.Files.Get "files/defaults.yaml" | fromYaml).tokenExpiryWarning }}
{{- $seconds := sub (mustDateModify $warning $start | unixEpoch) (unixEpoch $start) | toString }}
{{- $rules := list }}
{{- range .Files.Get "files/alerts.yaml" | fromYamlArray }}
{{- $settings := get ($rule.alerts | default dict) .alert | default dict }}
{{- if $settings.enabled }}
{{- /* The expressions aggregate these labels away, and Alertmanager routes by them. */}}
{{- $labels := dict "severity" $settings.severity "namespace" $.Release.Namespace "job" $job }}
{{- $annotations := pick . "summary" "description" }}
{{- if $rule.runbookURL }}
{{- $_ := set $annotations "runbook_url" (printf "%s#%s" $rule.runbookURL (lower .alert)) }}
{{- end }}
{{- $one := dict "alert" .alert "expr" (replace "WARNING_SECONDS" $seconds .expr | replace "RELEASE" $release) "labels" $labels "annotations" $annotations }}
{{- with $settings.for }}
{{- $_ := set $one "for" . }}
{{- end }}
{{- $rules = append $rules $one }}
{{- end }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "kflare.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- mergeOverwrite (include "kflare.labels" . | fromYaml) ($rule.labels | default dict) | toYaml | nindent 4 }}
spec:
  groups:
    - name: kflare
      rules:
        {{- toYaml $rules | nindent 8 }}
{{- end }}
