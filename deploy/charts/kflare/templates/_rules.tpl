{{/*
The operator's RBAC rules, as JSON: `cluster` for the ClusterRole, `own` for the release's namespace, `watched` for each
of resolved.roleNamespaces, and `secrets` for each of resolved.secretNamespaces.
*/}}
{{- define "kflare.rules" -}}
{{- $v := .Values -}}
{{- $resolved := $v.resolved -}}
{{- $text := .Files.Get "files/generated/rules.yaml" | replace "RELEASE_NAMESPACE" (quote .Release.Namespace) -}}
{{- $generated := replace (include "kflare.sharedLease" .) (quote $resolved.lease) $text | fromYaml -}}
{{- $role := ternary "manager" "ingress" $v.customResources -}}
{{- /* The default tunnel's cloudflared runs in the release's namespace even if that is not watched. */ -}}
{{- $own := index $generated (print $role "Namespace") -}}
{{- if and $resolved.roleNamespaces $v.serveIngresses }}{{ $own = concat $own $generated.ingressNamespace | uniq }}{{ end -}}
{{- $rules := dict "cluster" list "own" $own "watched" list "secrets" list -}}
{{- range index $generated (print $role "Cluster") -}}
  {{- /* Only a release that changes routes creates their logins. */ -}}
  {{- $isForLogins := eq (join "," .resources) "accessapplications" -}}
  {{- if or (not $isForLogins) (and $v.serveIngresses (not $v.observeOnly)) }}{{ include "kflare.placeRule" (list $ $rules .) }}{{ end -}}
{{- end -}}
{{- if $v.gatewayAPI.enabled -}}
  {{- range include "kflare.gatewayRules" . | fromYamlArray }}{{ include "kflare.placeRule" (list $ $rules .) }}{{ end -}}
{{- end -}}

{{- $added := include "kflare.optionalRules" . | fromYaml -}}
{{- range $place, $list := $added }}{{ $_ := set $rules $place (concat (index $rules $place) ($list | default list)) }}{{ end -}}
{{- if $v.observeOnly -}}
  {{- range $place, $list := $rules }}{{ $_ := set $rules $place (include "kflare.observerRules" $list | fromJsonArray) }}{{ end -}}
{{- end -}}
{{- if not $v.serveIngresses -}}
  {{- range $place, $list := $rules }}{{ $_ := set $rules $place (include "kflare.rulesWithoutIngresses" $list | fromJsonArray) }}{{ end -}}
{{- end -}}
{{- toJson $rules -}}
{{- end -}}

{{/* Takes (list ROOT RULES RULE). Divides one rule of the unrestricted ClusterRole among the lists in RULES. */}}
{{- define "kflare.placeRule" -}}
{{- $resolved := (first .).Values.resolved -}}
{{- $rules := index . 1 -}}
{{- $rule := last . -}}
{{- /* Events about a CloudflareAccount or a GatewayClass go to the namespace `default`. */ -}}
{{- $clusterWide := list "cloudflareaccounts" "customresourcedefinitions" "dnspublishers" "events" "gatewayclasses" "ingressclasses" "namespaces" -}}
{{- $parts := dict -}}
{{- range $resource := $rule.resources -}}
  {{- $place := ternary "cluster" "watched" (or (empty $resolved.roleNamespaces) (has (splitList "/" $resource | first) $clusterWide)) -}}
  {{- $verbs := dict $place $rule.verbs -}}
  {{- if and $resolved.secretNamespaces (eq $resource "secrets") -}}
    {{- $verbs = dict "secrets" $rule.verbs -}}
  {{- else if and $resolved.secretNamespaces (has $resource (list "deployments" "poddisruptionbudgets")) -}}
    {{- /* A Deployment can mount any Secret of its namespace, and cloudflared cannot run without one. A budget goes with it. */ -}}
    {{- $verbs = dict $place (include "kflare.readVerbs" $rule | fromJsonArray) "secrets" (without $rule.verbs "get" "list" "watch") -}}
  {{- end -}}
  {{- range $place, $list := $verbs -}}
    {{- $resources := append (dig $place "resources" list $parts) $resource -}}
    {{- if $list }}{{ $_ := set $parts $place (merge (dict "resources" $resources "verbs" $list) (omit $rule "resources" "verbs")) }}{{ end -}}
  {{- end -}}
{{- end -}}
{{- range $place, $part := $parts }}{{ $_ := set $rules $place (append (index $rules $place) $part) }}{{ end -}}
{{- end -}}

{{- define "kflare.optionalRules" -}}
{{- $v := .Values -}}
cluster:
  {{- if and $v.metrics.enabled $v.metrics.secure }}
  - {apiGroups: [authentication.k8s.io], resources: [tokenreviews], verbs: [create]}
  - {apiGroups: [authorization.k8s.io], resources: [subjectaccessreviews], verbs: [create]}
  {{- end }}
  {{- if $v.prepareUninstall }}
  - {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [list]}
  {{- end }}
own:
  {{- if and $v.prepareUninstall (or $v.resolved.roleNamespaces (not $v.customResources)) }}
  - {apiGroups: [apps], resources: [deployments], resourceNames: [controlled-cloudflared-connector], verbs: [delete]}
  - {apiGroups: [""], resources: [secrets], resourceNames: [controlled-cloudflared-token], verbs: [delete]}
  {{- if $v.customResources }}
  - {apiGroups: [""], resources: [secrets], verbs: [list]}
  {{- end }}
  {{- end }}
{{- end -}}

{{/* Takes a list of rules, and removes the writes that could disturb another Ingress controller or its cloudflared. */}}
{{- define "kflare.observerRules" -}}
{{- $theirs := list "ingresses" "ingresses/status" "deployments" "poddisruptionbudgets" "controlled-cloudflared-token" "cloudflare-tunnel-ingress-controller.strrl.dev" -}}
{{- $kept := list -}}
{{- range $rule := . -}}
  {{- range concat $rule.resources ($rule.resourceNames | default list) -}}
    {{- if has . $theirs }}{{ $_ := set $rule "verbs" (include "kflare.readVerbs" $rule | fromJsonArray) }}{{ end -}}
  {{- end -}}
  {{- if $rule.verbs }}{{ $kept = append $kept $rule }}{{ end -}}
{{- end -}}
{{- toJson $kept -}}
{{- end -}}

{{/* Takes a list of rules, and removes those that only the Ingress controller and its cloudflared need. */}}
{{- define "kflare.rulesWithoutIngresses" -}}
{{- $kept := list -}}
{{- range . -}}
  {{- $resources := without .resources "ingresses/status" "ingressclasses" "deployments" "poddisruptionbudgets" -}}
  {{- /* A DNSPublisher or a DNSRecord may still read Ingresses and Services. */ -}}
  {{- if has "ingresses" $resources }}{{ $_ := set . "verbs" (without .verbs "patch") }}{{ end -}}
  {{- /* Only the default tunnel needs a patch of the Lease. Kept objects can be recorded with an update. */ -}}
  {{- if has "leases" $resources }}{{ $_ := set . "verbs" (without .verbs "patch") }}{{ end -}}
  {{- if and $resources (not (has "cloudflare-tunnel-ingress-controller.strrl.dev" (.resourceNames | default list))) -}}
    {{- $kept = append $kept (set . "resources" $resources) -}}
  {{- end -}}
{{- end -}}
{{- toJson $kept -}}
{{- end -}}

{{/* Takes a rule. */}}
{{- define "kflare.readVerbs" -}}
{{- without .verbs "create" "update" "patch" "delete" "deletecollection" | toJson -}}
{{- end -}}

{{/* Takes (list ROOT NAME NAMESPACE RULES). A role and its binding to the operator, cluster-wide if NAMESPACE is empty. */}}
{{- define "kflare.boundRole" -}}
{{- $root := first . -}}
{{- $kind := ternary "ClusterRole" "Role" (empty (index . 2)) -}}
{{- $metadata := dict "name" (index . 1) "labels" (include "kflare.labels" $root | fromYaml) -}}
{{- with index . 2 }}{{ $_ := set $metadata "namespace" . }}{{ end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata:
  {{- toYaml $metadata | nindent 2 }}
rules:
  {{- last . | toYaml | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: {{ $kind }}, name: {{ index . 1 }}}
subjects:
  - {kind: ServiceAccount, name: {{ include "kflare.serviceAccountName" $root | quote }}, namespace: {{ quote $root.Release.Namespace }}}
{{- end -}}
