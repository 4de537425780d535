{{- /* These are templates because Helm never upgrades the files in a chart's crds folder. */ -}}
{{- include "kflare.resolve" . -}}
{{- if and .Values.crds.enabled .Values.customResources }}
{{- range $path, $_ := .Files.Glob "files/generated/crds/*.json" }}
{{- $crd := $.Files.Get $path | fromJson }}
{{- /* With --take-ownership, a release in another namespace would keep running, and both would lead with their own Lease. */}}
{{- $owner := dig "metadata" "annotations" dict (lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" $crd.metadata.name) }}
{{- $namespace := get $owner "meta.helm.sh/release-namespace" }}
{{- if and $namespace (ne $namespace $.Release.Namespace) }}
{{- range (lookup "apps/v1" "Deployment" $namespace "").items }}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) (get $owner "meta.helm.sh/release-name") }}
{{- fail (printf "The Deployment %s/%s already manages kflare's custom resources. Uninstall its release first, or set customResources=false." $namespace .metadata.name) }}
{{- end }}
{{- end }}
{{- end }}
{{- /* An earlier upgrade may have left the Go kflare's CRD of this kind, with resources that were never checked. */}}
{{- if and $owner (not (hasKey $owner "kflare.dev/generated-from")) }}
{{- range (lookup "kflare.dev/v1alpha1" $crd.spec.names.kind "" "").items }}{{ include "kflare.checkGoResource" . }}{{ end }}
{{- end }}
{{- $_ := set $crd.metadata "labels" (include "kflare.commonLabels" $ | fromYaml) }}
{{- if $.Values.crds.keep }}
{{- $_ = set $crd.metadata.annotations "helm.sh/resource-policy" "keep" }}
{{- $_ = set $crd.metadata.annotations "argocd.argoproj.io/sync-options" "Delete=false,Prune=false" }}
{{- end }}
---
{{ toYaml $crd }}
{{- end }}
{{- end }}
