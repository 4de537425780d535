{{- /* The default tunnel's token and IngressClass. */ -}}
{{- include "kflare.resolve" . -}}
{{- $c := .Values.cloudflare -}}
{{- if and $c.apiToken (not $c.secretRef.name) }}
---
apiVersion: v1
kind: Secret
metadata:
  {{- include "kflare.metadata" (list . (include "kflare.secretName" .)) | nindent 2 }}
  {{- /* A CloudflareAccount puts a finalizer on the Secret, so an uninstall could not finish deleting it. */}}
  {{- $live := lookup "v1" "Secret" .Release.Namespace (include "kflare.secretName" .) }}
  {{- if or .Values.cloudflareAccount.create (has "kflare.dev/token-protection" (dig "metadata" "finalizers" list $live)) }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  {{- end }}
{{- /* The last two keys are for other readers of the Secret that STRRL's chart created. */}}
data:
  api-token: {{ b64enc $c.apiToken | quote }}
  cloudflare-account-id: {{ toString $c.accountId | b64enc | quote }}
  cloudflare-tunnel-name: {{ toString $c.tunnelName | b64enc | quote }}
{{- end }}
{{- if $included := and .Values.resolved.tunnel .Values.ingressClass.create (include "kflare.includesTunnelObject" (list . "networking.k8s.io/v1" "IngressClass" "" .Values.ingressClass.name)) }}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: {{ quote .Values.ingressClass.name }}
  labels:
    {{- include "kflare.labels" . | nindent 4 }}
  annotations:
    ingressclass.kubernetes.io/is-default-class: {{ quote .Values.ingressClass.isDefaultClass }}
    {{- if eq $included "assumed" }}
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    {{- end }}
    {{- if .Values.requireAccess }}
    kflare.dev/require-access: "true"
    {{- end }}
spec:
  controller: {{ quote .Values.ingressClass.controllerValue }}
{{- end }}
