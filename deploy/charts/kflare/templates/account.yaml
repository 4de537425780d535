{{- /* The CloudflareAccount for the account ID and the token in the `cloudflare` values. */ -}}
{{- include "kflare.resolve" . -}}
{{- $v := .Values -}}
{{- $c := $v.cloudflare -}}
{{- if and $v.cloudflareAccount.spec (not $v.cloudflareAccount.create) -}}
  {{- fail "cloudflareAccount.spec needs cloudflareAccount.create=true. Set that, or put the fields into your own CloudflareAccount." -}}
{{- end -}}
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
{{- if $v.trustedNamespaces -}}
  {{- $trusted := append $v.trustedNamespaces .Release.Namespace | uniq -}}
  {{- $_ := set $spec "allowedNamespaces" (dict "names" $trusted) -}}
  {{- /* A restricted account lists the namespaces of these kinds a second time. */ -}}
  {{- range list "identityProvider" "loadBalancer" "logpush" "notification" }}{{ $_ = set $spec (print . "Namespaces") $trusted }}{{ end -}}
{{- end -}}
{{- range $field, $value := $v.cloudflareAccount.spec -}}
  {{- if has $field (list "accountID" "tokenSecretRef") -}}
    {{- fail (printf "cloudflareAccount.spec.%s comes from the cloudflare values. Set it there." $field) -}}
  {{- end -}}
  {{- $_ := set $spec $field $value -}}
{{- end -}}
{{- /* Helm 3 takes over the hook below without comparing it, so a change in that upgrade would be lost silently. */ -}}
{{- if and $crd (hasPrefix "v3" .Capabilities.HelmVersion.Version) -}}
  {{- $live := lookup "kflare.dev/v1alpha1" "CloudflareAccount" "" $name -}}
  {{- $before := dig "spec" dict $live -}}
  {{- if and (dig "metadata" "annotations" "helm.sh/hook" "" $live) (ne (mergeOverwrite (deepCopy $before) $spec | toJson) (toJson $before)) -}}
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
