{{- /* The CloudflareAccount for the account ID and the token in the `cloudflare` values. */ -}}
{{- include "kflare.resolve" . -}}
{{- $v := .Values -}}
{{- $c := $v.cloudflare -}}
{{- if $v.cloudflareAccount.create -}}
{{- /* Without a cluster, as in `helm template` and Argo CD, no Namespace is found and the CRD is assumed. */ -}}
{{- $crd := lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "cloudflareaccounts.kflare.dev" -}}
{{- $beforeCRD := and (not $crd) (lookup "v1" "Namespace" "" "default") -}}
{{- if and $beforeCRD (not $v.crds.enabled) -}}
  {{- fail "cloudflareAccount.create needs kflare's CRDs. Apply deploy/crds first, or set crds.enabled=true." -}}
{{- end -}}
{{- $name := $v.cloudflareAccount.name -}}
{{- $secret := include "kflare.tokenSecret" . | fromJson -}}
{{- $spec := dict "accountID" (toString $c.accountId | trim | lower) "tokenSecretRef" (set $secret "namespace" .Release.Namespace) -}}
{{- /* Helm 3 takes over the hook below without comparing it, so a change in that upgrade would be lost silently. */ -}}
{{- if and $crd (hasPrefix "v3" .Capabilities.HelmVersion.Version) -}}
  {{- $live := lookup "kflare.dev/v1alpha1" "CloudflareAccount" "" $name -}}
  {{- if and (dig "metadata" "annotations" "helm.sh/hook" "" $live) (not (deepEqual $spec (pick $live.spec "accountID" "tokenSecretRef"))) -}}
    {{- $patch := dict "metadata" (dict "annotations" (dict "helm.sh/hook" nil)) "spec" $spec | toJson -}}
    {{- fail (printf "Helm 3 cannot change the CloudflareAccount that the first install created. Run this command, then try again: kubectl patch cloudflareaccount %s --type merge -p '%s'" $name $patch) -}}
  {{- end -}}
{{- end -}}
apiVersion: kflare.dev/v1alpha1
kind: CloudflareAccount
metadata:
  name: {{ quote $name }}
  labels:
    {{- include "kflare.labels" . | nindent 4 }}
  annotations:
    {{- /* Other resources depend on the account, and after an uninstall no operator would remove its finalizer. */}}
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    {{- if $beforeCRD }}
    {{- /*
    Helm rejects an unknown kind unless it is a hook, which runs after --wait has seen the CRD established. It must be a hook
    only this once, because Helm deletes a hook before it runs it again. The release's name lets the next upgrade take it over.
    */}}
    helm.sh/hook: post-install,post-upgrade
    meta.helm.sh/release-name: {{ quote .Release.Name }}
    meta.helm.sh/release-namespace: {{ quote .Release.Namespace }}
    {{- end }}
spec:
  {{- toYaml $spec | nindent 2 }}
{{- end }}
