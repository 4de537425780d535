{{/* Support for the values and releases of STRRL's chart and of the Go kflare's chart. */}}

{{/* The keys that a predecessor has and values.yaml lacks. */}}
{{- define "kflare.predecessorKeys" -}}
- allowDefaultNamespace
- cloudflaredServiceMonitor
- gatewayAPI.baseDomain
- gatewayAPI.labelSuffix
- healthProbe
- leaderElection
- serviceMonitor.honorLabels
- serviceMonitor.jobLabel
- serviceMonitor.scheme
{{- end -}}

{{- define "kflare.translateValues" -}}
{{- $v := .Values -}}
{{- with ($v.healthProbe).port }}{{ $_ := set $v "healthPort" . }}{{ end -}}
{{- /* Before 0.1.0, STRRL's chart had a ServiceMonitor only for cloudflared, with these values. */ -}}
{{- $monitor := merge (dict) $v.serviceMonitor.cloudflared (omit $v.serviceMonitor "cloudflared") -}}
{{- $_ := set $v.resolved "cloudflaredMonitor" (ternary $v.cloudflaredServiceMonitor $monitor (not (empty ($v.cloudflaredServiceMonitor).create))) -}}
{{- include "kflare.dropPreviousImage" . -}}
{{- /* An empty duration means the program's default, which for this one is 0 in older images. */ -}}
{{- if eq (toString $v.renameGracePeriod) "" }}{{ $_ = set $v "renameGracePeriod" (.Files.Get "files/defaults.yaml" | fromYaml).renameGracePeriod }}{{ end -}}
{{- if eq (toString $v.leaderElection) "false" -}}
  {{- include "kflare.note" (list . "leaderElection=false is ignored: leader election is always on.") -}}
{{- end -}}
{{- end -}}

{{/* Values written for a predecessor may name or pin its image, which cannot run with this chart's arguments. */}}
{{- define "kflare.dropPreviousImage" -}}
{{- $image := .Values.image -}}
{{- $previous := .Values.resolved.previousImage -}}
{{- $tag := toString $image.tag -}}
{{- if regexMatch "(^|/)(cloudflare-tunnel-ingress-controller|jonathangraniero/kflare)$" $image.repository -}}
  {{- include "kflare.note" (list . (printf "image.repository, tag and digest are ignored: %s is the previous controller." $image.repository)) -}}
  {{- $_ := set .Values "image" (merge (pick $image "pullPolicy") (.Files.Get "files/defaults.yaml" | fromYaml).image) -}}
{{- else -}}
  {{- $pinned := or (regexMatch "^v?0\\.0\\.[0-9]+$" $tag) (hasSuffix (printf ":%s" $tag) $previous) -}}
  {{- $rebuilt := and $previous (not (regexMatch "^v?[0-9]+\\.[0-9]+\\.[0-9]+" $tag)) -}}
  {{- if and $tag $pinned (not $rebuilt) (ne $tag .Chart.AppVersion) -}}
    {{- include "kflare.note" (list . (printf "image.tag is ignored: %s is a version of the previous controller." $tag)) -}}
    {{- $_ := set $image "tag" "" -}}
  {{- end -}}
  {{- if and $image.digest (hasSuffix $image.digest $previous) -}}
    {{- include "kflare.note" (list . "image.digest is ignored: it is the digest of the previous controller.") -}}
    {{- $_ := set $image "digest" "" -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/*
Stops an upgrade from the Go kflare that is too new or would delete resources, and warns of unmanaged ones. A release of this chart
replaces nothing, so its own version never counts.
*/}}
{{- define "kflare.checkGoRelease" -}}
{{- if and .Values.resolved.replacing (not .Values.resolved.strrl) -}}
  {{- $advice := "This chart takes over the Go kflare up to v0.6. Nothing has changed. See docs/migrate-from-go-kflare.md." -}}
  {{- $chart := dig "metadata" "labels" "helm.sh/chart" "" .Values.resolved.live -}}
  {{- $version := regexFind "[0-9]+\\.[0-9]+\\.[0-9]+" $chart -}}
  {{- if and $version (semverCompare ">=0.7.0" $version) -}}
    {{- fail (printf "The release has the chart %s. %s" $chart $advice) -}}
  {{- end -}}
  {{- $unmanaged := list -}}
  {{- range (lookup "apiextensions.k8s.io/v1" "CustomResourceDefinition" "" "").items -}}
    {{- /* After a rollback, the release still owns this chart's CRD of that name, which has the annotation. */ -}}
    {{- if and (eq .metadata.name "zonesettings.kflare.dev") (not (dig "metadata" "annotations" "kflare.dev/generated-from" "" .)) -}}
      {{- fail (printf "The Go kflare's CRD %s has another schema than kflare's. %s" .metadata.name $advice) -}}
    {{- else if and (eq .spec.group "kflare.dev") (not ($.Files.Get (printf "files/generated/crds/%s.json" .spec.names.plural))) -}}
      {{- $resources := (lookup "kflare.dev/v1alpha1" .spec.names.kind "" "").items | default list -}}
      {{- $annotations := .metadata.annotations | default dict -}}
      {{- if and (eq (get $annotations "meta.helm.sh/release-name") $.Release.Name) (ne (get $annotations "helm.sh/resource-policy") "keep") -}}
        {{- fail (printf "This upgrade would delete the CRD %s and its resources. First upgrade the release with its current chart and crds.keep=true." .metadata.name) -}}
      {{- else if $resources -}}
        {{- $unmanaged = append $unmanaged (printf "%s (%d)" .spec.names.kind (len $resources)) -}}
      {{- end -}}
    {{- end -}}
  {{- end -}}
  {{- if $unmanaged -}}
    {{- include "kflare.note" (list . (printf "This version does not manage these resources: %s. They and their Cloudflare objects stay, but edits have no effect and deletions wait on a finalizer. See docs/migrate-from-go-kflare.md." (join ", " $unmanaged))) -}}
  {{- end -}}
{{- end -}}
{{- end -}}
