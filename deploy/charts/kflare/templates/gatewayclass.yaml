{{- include "kflare.resolve" . -}}
{{- $g := .Values.gatewayAPI -}}
{{- $api := "gateway.networking.k8s.io/v1" -}}
{{- if and $g.enabled $g.gatewayClassName -}}
{{- /* Without a cluster, as in `helm template`, no Namespace is found and the CRDs are assumed. */ -}}
{{- if and (not (.Capabilities.APIVersions.Has $api)) (lookup "v1" "Namespace" "" "default") -}}
  {{- fail "gatewayAPI.enabled needs the CRDs of Gateway API v1, which this chart does not install. Install them first (see docs/gateway.md), or set gatewayAPI.gatewayClassName to \"\" and create the class later." -}}
{{- end -}}
{{- if $included := include "kflare.includesTunnelObject" (list . $api "GatewayClass" "" $g.gatewayClassName) -}}
{{- $current := lookup $api "GatewayClass" "" $g.gatewayClassName | dig "spec" "controllerName" $g.controllerName -}}
{{- if ne $current $g.controllerName -}}
  {{- fail (printf "GatewayClass %s has the controllerName %s, which cannot be changed to %s. Delete the class, or set another gatewayAPI.gatewayClassName." $g.gatewayClassName $current $g.controllerName) -}}
{{- end }}
apiVersion: {{ $api }}
kind: GatewayClass
metadata:
  name: {{ quote $g.gatewayClassName }}
  labels:
    {{- include "kflare.labels" . | nindent 4 }}
  {{- if or .Values.requireAccess (eq $included "assumed") }}
  annotations:
    {{- if eq $included "assumed" }}
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    {{- end }}
    {{- if .Values.requireAccess }}
    kflare.dev/require-access: "true"
    {{- end }}
  {{- end }}
spec:
  controllerName: {{ quote $g.controllerName }}
  {{- with $g.parametersRef }}
  parametersRef:
    {{- merge (dict "group" "kflare.dev") . | toYaml | nindent 4 }}
  {{- end }}
{{- end }}
{{- end }}
