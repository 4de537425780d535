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
{{- /* The expressions aggregate these labels away. Alertmanager routes by them, and they keep two releases apart. */}}
{{- $labels := dict "namespace" $.Release.Namespace "job" $job }}
{{- $settings := get ($rule.alerts | default dict) (.alert | default "") | default dict }}
{{- if .record }}
{{- $rules = append $rules (dict "record" .record "expr" (replace "RELEASE" $release .expr) "labels" $labels) }}
{{- else if $settings.enabled }}
{{- $_ := set $labels "severity" $settings.severity }}
{{- $annotations := pick . "summary" "description" }}
{{- if $rule.runbookURL }}
{{- $_ := set $annotations "runbook_url" (printf "%s#%s" $rule.runbookURL (lower .alert)) }}
{{- end }}
{{- $for := include "kflare.milliseconds" ($settings.for | default "") | int64 }}
{{- /* A step cannot be 0, which a `for` of 0s would give. */}}
{{- $step := max 1 (div $for 20) }}
{{- $numbers := dict "WARNING_SECONDS" $seconds "FOR_MS" $for "STEP_MS" $step "SHORT_MS" (mul 32 $step) "LONG_MS" (mul 80 $step) "RECENT_MS" (add $for 1800000) }}
{{- $expr := .expr }}
{{- range $word, $number := $numbers }}
{{- $expr = replace $word (toString $number) $expr }}
{{- end }}
{{- $one := dict "alert" .alert "expr" (replace "RELEASE" $release $expr) "labels" $labels "annotations" $annotations }}
{{- if and $settings.for (not .measuresTime) }}
{{- $_ := set $one "for" $settings.for }}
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
