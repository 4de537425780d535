{{/* Refuses an upgrade that gives a release the values of another environment. */}}

{{/*
Takes (list ROOT VARIABLES), with the variables of the new container. A forbidden lookup fails the upgrade, so an ordinary upgrade
makes none: only one that renames the Deployment, or changes ownerID or clusterName.
*/}}
{{- define "kflare.checkPin" -}}
{{- $root := first . -}}
{{- $v := $root.Values -}}
{{- $live := $v.resolved.live -}}
{{- if and $root.Release.IsUpgrade (not $live) -}}
  {{- /* The other environment's values may also give the Deployment another name. */ -}}
  {{- range (lookup "apps/v1" "Deployment" $root.Release.Namespace "").items -}}
    {{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $root.Release.Name }}{{ $live = . }}{{ end -}}
  {{- end -}}
{{- end -}}
{{- if $live -}}
  {{- $container := dict -}}
  {{- range $live.spec.template.spec.containers }}{{ if eq .name "manager" }}{{ $container = . }}{{ end }}{{ end -}}
  {{- $old := include "kflare.readEnvironment" (list $container.env $container.args) | fromJson -}}
  {{- $new := include "kflare.readEnvironment" (list (last .) $v.extraArgs) | fromJson -}}
  {{- $changesIdentity := and $old.owner (or (ne $old.owner $new.owner) (ne $old.cluster $new.cluster)) -}}
  {{- $writesAccount := and $v.cloudflareAccount.create (eq $new.account $v.cloudflareAccount.name) -}}
  {{- if and $changesIdentity (or $writesAccount (ne $old.account $new.account)) -}}
    {{- range list $old $new }}{{ include "kflare.readAccountID" . }}{{ end -}}
  {{- end -}}
  {{- if $writesAccount -}}
    {{- /* This upgrade would write that ID into the CloudflareAccount. */ -}}
    {{- $_ := set $new "accountID" (toString $v.cloudflare.accountId | trim | lower) -}}
  {{- end -}}
  {{- $changesAccount := and $old.accountID $new.accountID (ne $old.accountID $new.accountID) -}}
  {{- $changesTunnel := or (ne $old.tunnel $new.tunnel) (and $old.tunnel $changesAccount) -}}
  {{- if and $changesTunnel $changesIdentity -}}
    {{- $lines := list
        "These values seem to belong to another environment, so the chart refuses the upgrade. Nothing has changed."
        (print "  The release has: " (include "kflare.describeEnvironment" (list $old $changesAccount)))
        (print "  The values have: " (include "kflare.describeEnvironment" (list $new $changesAccount)))
        "Check the values file and the Kubernetes context."
        "If you do want both changes, make them in two upgrades: first change the default tunnel, and then ownerID and clusterName."
        "Wait with the second until the hosts have moved to the new tunnel." -}}
    {{- fail (join "\n" $lines) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/*
Takes (list VARIABLES ARGUMENTS) of a container. Returns JSON with owner, cluster, tunnel, account and accountID, each empty
if it is unset. As in the operator, an argument overrides a variable.
*/}}
{{- define "kflare.readEnvironment" -}}
{{- $variables := first . | default list -}}
{{- $arguments := last . | default list | join "\n" -}}
{{- $found := dict -}}
{{- range $key, $flag := dict
    "owner" "owner-id"
    "cluster" "cluster-name"
    "tunnel" "cloudflare-tunnel-name"
    "account" "cloudflare-account"
    "accountID" "cloudflare-account-id" -}}
  {{- $text := "" -}}
  {{- range $variables -}}
    {{- if eq .name (upper $flag | replace "-" "_") -}}
      {{- $text = .value | default "" | toString -}}
      {{- /* The same key has the same content in one cluster, so the reference can stand for it. An account ID is left unknown. */ -}}
      {{- $reference := or (.valueFrom).secretKeyRef (.valueFrom).configMapKeyRef -}}
      {{- if and $reference (ne $key "accountID") }}{{ $text = printf "<key %s of %s>" $reference.key $reference.name }}{{ end -}}
    {{- end -}}
  {{- end -}}
  {{- range regexFindAll (printf "(?m)^--%s[=\n].*$" $flag) $arguments -1 }}{{ $text = regexReplaceAll "^--[a-z-]+[=\n]" . "" }}{{ end -}}
  {{- $_ := set $found $key (trim $text) -}}
{{- end -}}
{{- set $found "accountID" (lower $found.accountID) | toJson -}}
{{- end -}}

{{/* Takes an environment. If it names a CloudflareAccount, sets its accountID to that account's. */}}
{{- define "kflare.readAccountID" -}}
{{- if and .account (lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "cloudflareaccounts.kflare.dev") -}}
  {{- $_ := set . "accountID" (lookup "kflare.dev/v1alpha1" "CloudflareAccount" "" .account | dig "spec" "accountID" "" | lower) -}}
{{- end -}}
{{- end -}}

{{/* Takes (list ENVIRONMENT WITH_ACCOUNT). */}}
{{- define "kflare.describeEnvironment" -}}
{{- $environment := first . -}}
{{- with $environment.owner }}ownerID {{ quote . }}{{ else }}no ownerID{{ end -}}
{{- with $environment.cluster }}, clusterName {{ quote . }}{{ end -}}
{{- with $environment.tunnel }}, default tunnel {{ quote . }}{{ else }}, no default tunnel{{ end -}}
{{- if last . }}, account {{ $environment.accountID }}{{ end -}}
{{- end -}}
