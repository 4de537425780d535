{{/*
What a release watches and may change. Adds to .Values.resolved:

  scoped            whether it manages only some namespaces or labels
  lease             the name of its Lease
  roleNamespaces    the namespaces that get a Role in place of most of the ClusterRole, or an empty list
  secretNamespaces  the only namespaces whose Secrets it may use, or an empty list for all that it watches
*/}}
{{- define "kflare.resolveScope" -}}
{{- $v := .Values -}}
{{- $resolved := $v.resolved -}}
{{- include "kflare.readScopeFlags" . -}}
{{- $_ := set $v "watchNamespaces" (toStrings $v.watchNamespaces | compact | uniq) -}}
{{- $_ = set $v "trustedNamespaces" (toStrings $v.trustedNamespaces | compact | uniq) -}}
{{- $_ = set $resolved "scoped" (not (empty (or $v.watchNamespaces $v.watchSelector))) -}}
{{- $_ = set $resolved "roleNamespaces" (ternary $v.watchNamespaces list $v.rbac.namespaced) -}}

{{- /* An observer that won a shared Lease would stop the operator that it runs beside. */ -}}
{{- $lease := ternary (printf "%s.kflare.dev" (include "kflare.fullname" .)) (include "kflare.sharedLease" .) (or $resolved.scoped $v.observeOnly) -}}
{{- $_ = set $resolved "lease" ($v.leaderElectionID | default $lease) -}}

{{- include "kflare.ifAuto" (list $v.rbac "clusterWideSecrets" (not $resolved.previousSecretLimit)) -}}
{{- $limited := and $v.customResources (or $v.secretNamespaces (not (or $v.rbac.clusterWideSecrets $resolved.roleNamespaces))) -}}
{{- $namespaces := prepend (toStrings $v.secretNamespaces) .Release.Namespace | compact | uniq -}}
{{- $_ = set $resolved "secretNamespaces" (ternary list $namespaces (empty $limited)) -}}

{{- /* The selector does not apply to Ingresses, so releases that differ only in it would all serve the same ones. */ -}}
{{- $ownClass := ne $v.ingressClass.controllerValue (.Files.Get "files/defaults.yaml" | fromYaml).ingressClass.controllerValue -}}
{{- include "kflare.ifAuto" (list $v "serveIngresses" (or (empty $v.watchSelector) $resolved.tunnel $ownClass)) -}}
{{- include "kflare.checkScope" . -}}
{{- end -}}

{{- define "kflare.sharedLease" -}}a634e97e.kflare.dev{{- end -}}

{{/* The roles, the Lease, the account and the init container follow the values, so these settings in extraEnv and extraArgs become values. */}}
{{- define "kflare.readScopeFlags" -}}
{{- $v := .Values -}}
{{- $arguments := join "\n" $v.extraArgs -}}
{{- range $key, $flag := dict
    "leaderElectionID" "leader-election-id"
    "observeOnly" "observe-only"
    "secretNamespaces" "secret-namespaces"
    "trustedNamespaces" "trusted-namespaces"
    "watchNamespaces" "watch-namespaces"
    "watchSelector" "watch-selector" -}}
  {{- $given := list -}}
  {{- range $v.extraEnv -}}
    {{- if and (eq .name (upper $flag | replace "-" "_")) .value }}{{ $given = list (toString .value) }}{{ end -}}
  {{- end -}}
  {{- $pattern := printf "(?m)^--%s%s$" $flag (ternary "(=.*)?" "[=\n].*" (eq $key "observeOnly")) -}}
  {{- range regexFindAll $pattern $arguments -1 }}{{ $given = list (regexReplaceAll "^--[a-z-]+[=\n]?" . "") }}{{ end -}}
  {{- range $text := $given -}}
    {{- if eq $key "observeOnly" -}}
      {{- $_ := set $v $key (not (regexMatch "(?i)^(false|f|no|n|off|0)$" $text)) -}}
    {{- else if hasSuffix "Namespaces" $key -}}
      {{- $_ := set $v $key (nospace $text | splitList "," | compact) -}}
    {{- else -}}
      {{- $_ := set $v $key $text -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{- define "kflare.checkScope" -}}
{{- $v := .Values -}}
{{- $resolved := $v.resolved -}}
{{- if and $resolved.tunnel (not $v.serveIngresses) -}}
  {{- fail "The default tunnel needs serveIngresses=true." -}}
{{- else if and $v.observeOnly $resolved.strrl $resolved.replacing -}}
  {{- fail "observeOnly would replace STRRL's controller, and nothing would manage its Ingresses. Install a second release to observe them." -}}
{{- else if and $v.cloudflareAccount.create $v.watchSelector -}}
  {{- fail "watchSelector would hide the account of cloudflareAccount.create. Create a CloudflareAccount with matching labels yourself." -}}
{{- else if and $v.cloudflareAccount.create $v.watchNamespaces (not (has .Release.Namespace $v.watchNamespaces)) -}}
  {{- fail (printf "cloudflareAccount.create needs %s in watchNamespaces, because the account's token is there." .Release.Namespace) -}}
{{- else if not $v.prepareUninstall -}}
{{- else if $v.observeOnly -}}
  {{- fail "prepareUninstall writes to Cloudflare, which observeOnly forbids. A release that has only observed does not need it." -}}
{{- else if not $v.serveIngresses -}}
  {{- fail "prepareUninstall has nothing to remove, because this release serves no Ingresses. Skip this step." -}}
{{- else if and $v.watchSelector $v.customResources -}}
  {{- fail "prepareUninstall ignores watchSelector, so it would remove the cloudflared of other releases. Instead, delete this release's IngressClasses and wait until their Ingresses lose the finalizer." -}}
{{- end -}}
{{- end -}}

{{/*
Takes (list ROOT API_VERSION KIND NAMESPACE NAME), an object of the default tunnel. Returns text if the release includes it.
An observer only keeps what it already has, because the tool that it runs beside uses the same names. Without a cluster, as in
Argo CD, that is unknown, and what is left out gets pruned. An Ingress-only observer is then taken to run beside a tool.
For any other the text is `assumed`, and its classes are never pruned, in case they are that tool's after all.
*/}}
{{- define "kflare.includesTunnelObject" -}}
{{- $root := first . -}}
{{- if or (not $root.Values.observeOnly) $root.Values.resolved.strrl -}}
  true
{{- else if ne (toString $root.Values.keepTunnelObjects) "auto" -}}
  {{- if $root.Values.keepTunnelObjects }}true{{ end -}}
{{- else if not (lookup "v1" "Namespace" "" "default") -}}
  {{- if $root.Values.customResources }}assumed{{ end -}}
{{- else -}}
  {{- $owner := lookup (index . 1) (index . 2) (index . 3) (last .) | dig "metadata" "annotations" dict -}}
  {{- if and (eq (get $owner "meta.helm.sh/release-name") $root.Release.Name) (eq (get $owner "meta.helm.sh/release-namespace") $root.Release.Namespace) -}}
    true
  {{- end -}}
{{- end -}}
{{- end -}}
