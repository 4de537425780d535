{{- /* These are templates because Helm never upgrades the files in a chart's crds folder. */ -}}
{{- include "kflare.resolve" . -}}
{{- if and .Values.crds.enabled .Values.customResources }}
{{- range $path, $_ := .Files.Glob "files/generated/crds/*.json" }}
{{- $crd := $.Files.Get $path | fromJson }}
{{- $owner := dig "metadata" "annotations" dict (lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" $crd.metadata.name) }}
{{- $namespace := get $owner "meta.helm.sh/release-namespace" }}
{{- $release := get $owner "meta.helm.sh/release-name" }}
{{- $theirs := false }}
{{- if and $namespace (or (ne $namespace $.Release.Namespace) (ne $release $.Release.Name)) }}
{{- range (lookup "apps/v1" "Deployment" $namespace "").items }}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $release }}
{{- $scoped := regexMatch "WATCH_(NAMESPACES|SELECTOR)|--watch-(namespaces|selector)" (toJson .spec.template.spec.containers) }}
{{- /* Scoped releases share the CRDs of the first. Otherwise, unless they share a Lease, both would manage the same resources. */}}
{{- if and $scoped $.Values.resolved.scoped }}
{{- $theirs = true }}
{{- else if or $scoped (ne $namespace $.Release.Namespace) (ne $.Values.resolved.lease (include "kflare.sharedLease" $)) }}
{{- fail (printf "The Deployment %s/%s already manages kflare's custom resources. Uninstall its release first, set customResources=false, or give both releases watchNamespaces or a watchSelector." $namespace .metadata.name) }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- if not $theirs }}
{{- $_ := set $crd.metadata "labels" (include "kflare.commonLabels" $ | fromYaml) }}
{{- if $.Values.crds.keep }}
{{- $_ = set $crd.metadata.annotations "helm.sh/resource-policy" "keep" }}
{{- $_ = set $crd.metadata.annotations "argocd.argoproj.io/sync-options" "Delete=false,Prune=false" }}
{{- $_ = set $crd.metadata.annotations "kustomize.toolkit.fluxcd.io/prune" "disabled" }}
{{- end }}
---
{{ toYaml $crd }}
{{- end }}
{{- end }}
{{- end }}
