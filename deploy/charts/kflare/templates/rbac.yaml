{{- include "kflare.resolve" . -}}
{{- $v := .Values -}}
{{- $name := include "kflare.fullname" . -}}
{{- if $v.serviceAccount.create }}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "kflare.metadata" (list . (include "kflare.serviceAccountName" .)) | nindent 2 }}
  {{- with $v.serviceAccount.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}

{{- if $v.rbac.create }}
{{- $rules := include "kflare.rules" . | fromJson }}
{{- $manager := print $name "-manager" }}
{{- $watched := $v.resolved.roleNamespaces }}
{{- $own := concat $rules.own (ternary $rules.watched list (has .Release.Namespace $watched)) }}
{{- include "kflare.boundRole" (list . $manager "" $rules.cluster) }}
{{- include "kflare.boundRole" (list . $manager .Release.Namespace $own) }}
{{- range without $watched .Release.Namespace }}
{{- include "kflare.boundRole" (list $ $manager . $rules.watched) }}
{{- end }}
{{- range $v.resolved.secretNamespaces }}
{{- include "kflare.boundRole" (list $ (print $manager "-secrets") . $rules.secrets) }}
{{- end }}
{{- if and $v.metrics.enabled $v.metrics.secure }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-metrics-reader
  labels:
    {{- include "kflare.labels" . | nindent 4 }}
rules:
  - {nonResourceURLs: [/metrics], verbs: [get]}
{{- end }}
{{- if and $v.rbac.aggregateToDefaultRoles $v.customResources }}
{{- range list "view" "edit" }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-{{ . }}
  labels:
    {{- include "kflare.labels" $ | nindent 4 }}
    {{- if or (eq . "view") (ne (toString $v.rbac.aggregateToDefaultRoles) "read") }}
    rbac.authorization.k8s.io/aggregate-to-{{ . }}: "true"
    {{- end }}
rules:
  {{- index ($.Files.Get "files/generated/rules.yaml" | fromYaml) . | toYaml | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
