{{/*
Completes .Values in place, once. Every template includes this first. Afterwards no value is missing or `auto`, and
.Values.resolved holds the entries that _scope.tpl describes, and:

  strrl, chartName      whether STRRL's chart first installed the release, and the chart name in its object names
  live                  the release's Deployment, or an empty dict if there is none or Helm cannot see the cluster
  replacing             whether that Deployment still runs a predecessor
  previousImage         the predecessor's image, now or before an earlier upgrade
  previousSecretLimit   whether the predecessor could use Secrets only in some namespaces
  protectDataFrom       the `valueFrom` that decides protectData, if Helm cannot see whether the deletion guards are on
  tunnel                whether there is a default tunnel
  notes                 warnings for NOTES.txt
*/}}
{{- define "kflare.resolve" -}}
{{- if not (hasKey .Values "resolved") -}}
  {{- $_ := set .Values "resolved" (dict "notes" list) -}}
  {{- $defaults := .Files.Get "files/defaults.yaml" | fromYaml -}}
  {{- include "kflare.dropRemovedKeys" . -}}
  {{- include "kflare.noteUnknownKeys" (list . (omit .Values "resolved" "global") $defaults "") -}}
  {{- include "kflare.fillDefaults" (list .Values $defaults) -}}
  {{- include "kflare.findRelease" . -}}
  {{- include "kflare.resolveAuto" . -}}
  {{- include "kflare.resolveProtectData" . -}}
  {{- include "kflare.checkFormats" . -}}
  {{- include "kflare.checkAccount" . -}}
  {{- include "kflare.checkRegistry" . -}}
  {{- include "kflare.resolveTunnel" . -}}
  {{- include "kflare.resolveScope" . -}}
  {{- include "kflare.checkGatewayAPI" . -}}
  {{- include "kflare.translateValues" . -}}
  {{- include "kflare.checkGoRelease" . -}}
{{- end -}}
{{- end -}}

{{/*
Takes (list VALUES DEFAULTS). With --reuse-values, Helm replaces this chart's defaults with those of the previous chart,
so they are read from a copy. The keys in $removable are left out if they are missing, because null must remove them.
*/}}
{{- define "kflare.fillDefaults" -}}
{{- $values := first . -}}
{{- $removable := list "dnsCommentTemplate" "resources" "podSecurityContext" "securityContext" "labels" -}}
{{- range $key, $default := last . -}}
  {{- $given := index $values $key -}}
  {{- if has $key $removable -}}
    {{- if and (kindIs "map" $given) (empty $given) }}{{ $_ := set $values $key $default }}{{ end -}}
  {{- else if kindIs "invalid" $given -}}
    {{- $_ := set $values $key $default -}}
  {{- else if and (kindIs "map" $given) (kindIs "map" $default) -}}
    {{- include "kflare.fillDefaults" (list $given $default) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/*
Takes (list ROOT VALUES DEFAULTS PREFIX). Warns of keys that may be misspelled. The schema cannot reject them, because
values files for STRRL's chart carry keys for other tools. Maps that are in $open or empty by default take any key.
*/}}
{{- define "kflare.noteUnknownKeys" -}}
{{- $root := first . -}}
{{- $defaults := index . 2 -}}
{{- $prefix := last . -}}
{{- $open := list "resources" "podSecurityContext" "securityContext" "labels" -}}
{{- $inherited := include "kflare.predecessorKeys" $root | fromYamlArray -}}
{{- range $key, $given := index . 1 -}}
  {{- $path := print $prefix $key -}}
  {{- $default := index $defaults $key -}}
  {{- if not (or (hasKey $defaults $key) (has $path $inherited)) -}}
    {{- include "kflare.note" (list $root (printf "%q is not a value of this chart and is ignored. Check its spelling." $path)) -}}
  {{- else if and (kindIs "map" $given) (kindIs "map" $default) $default (not (has $key $open)) -}}
    {{- include "kflare.noteUnknownKeys" (list $root $given $default (print $path ".")) -}}
  {{- end -}}
{{- end -}}
{{- end -}}

{{/*
Values files and --reuse-values still carry the switches of earlier charts. Each is listed with the value that kflare now always
has, and only the other value gets a warning.
*/}}
{{- define "kflare.dropRemovedKeys" -}}
{{- range $key, $now := dict
    "pinEnvironment" (list true "Helm always refuses the values of another environment")
    "protectManagedIDs" (list false "a deletion never waits only to keep the ID of a Tunnel or an AccessApplication")
    "shareZones" (list true "a namespace that may use an account may also use its Zones") -}}
  {{- if eq (toString (index $.Values $key)) (toString (not (first $now))) -}}
    {{- include "kflare.note" (list $ (printf "%s=%v is ignored: %s. See CHANGELOG.md." $key (not (first $now)) (last $now))) -}}
  {{- end -}}
  {{- $_ := unset $.Values $key -}}
{{- end -}}
{{- end -}}

{{/* Takes (list ROOT TEXT). */}}
{{- define "kflare.note" -}}
{{- $resolved := (first .).Values.resolved -}}
{{- $_ := set $resolved "notes" (append $resolved.notes (last .)) -}}
{{- end -}}

{{- define "kflare.findRelease" -}}
{{- $strrlChart := "cloudflare-tunnel-ingress-controller" -}}
{{- $live := dict -}}
{{- range list $strrlChart .Chart.Name -}}
  {{- $found := lookup "apps/v1" "Deployment" $.Release.Namespace (include "kflare.fullnameFor" (list $ .)) -}}
  {{- if and (not $live) (eq (dig "spec" "selector" "matchLabels" "app.kubernetes.io/instance" "" $found) $.Release.Name) -}}
    {{- $live = $found -}}
  {{- end -}}
{{- end -}}
{{- $strrl := or (eq .Values.upgradeFrom "strrl") (and (eq .Values.upgradeFrom "auto") (contains $strrlChart .Release.Name)) -}}
{{- $container := dict -}}
{{- if $live -}}
  {{- $strrl = not (hasKey $live.spec.selector.matchLabels "app.kubernetes.io/component") -}}
  {{- if eq .Values.upgradeFrom (ternary "none" "strrl" $strrl) -}}
    {{- fail (printf "upgradeFrom=%s does not fit the Deployment %s. Replacing that Deployment would delete cloudflared. Set upgradeFrom=auto." .Values.upgradeFrom $live.metadata.name) -}}
  {{- end -}}
  {{- /* Only this chart passes the argument `run`. Any other Deployment is a predecessor's, with or without a command. */ -}}
  {{- $container = first $live.spec.template.spec.containers -}}
  {{- range $live.spec.template.spec.containers -}}
    {{- if has .name (list $strrlChart "manager") }}{{ $container = . }}{{ end -}}
  {{- end -}}
  {{- if eq ($container.args | default (list "") | first) "run" }}{{ $container = dict }}{{ end -}}
{{- end -}}
{{- $resolved := .Values.resolved -}}
{{- $_ := set $resolved "strrl" $strrl -}}
{{- $_ = set $resolved "chartName" (ternary $strrlChart .Chart.Name $strrl) -}}
{{- $_ = set $resolved "live" $live -}}
{{- $_ = set $resolved "replacing" $container -}}
{{- $_ = set $resolved "previousImage" ($container.image | default (dig "metadata" "annotations" "kflare.dev/previous-image" "" $live)) -}}
{{- $wasLimited := hasKey (dig "metadata" "annotations" dict $live) "kflare.dev/previous-secret-limit" -}}
{{- $_ = set $resolved "previousSecretLimit" (or $wasLimited (contains "--secret-namespaces" (join " " $container.args))) -}}
{{- end -}}

{{/* Takes (list MAP KEY VALUE). */}}
{{- define "kflare.ifAuto" -}}
{{- if eq (toString (index (first .) (index . 1))) "auto" }}{{ $_ := set (first .) (index . 1) (last .) }}{{ end -}}
{{- end -}}

{{- define "kflare.resolveAuto" -}}
{{- $v := .Values -}}
{{- $strrl := $v.resolved.strrl -}}
{{- include "kflare.ifAuto" (list $v "customResources" (not $strrl)) -}}
{{- include "kflare.ifAuto" (list $v.metrics "secure" (not $strrl)) -}}
{{- include "kflare.ifAuto" (list $v.metrics "port" (ternary 9090 8080 $strrl)) -}}
{{- include "kflare.ifAuto" (list $v.metrics.service "port" (ternary $v.metrics.port 8080 $strrl)) -}}
{{- include "kflare.ifAuto" (list $v.cloudflared "productionDefaults" (not $strrl)) -}}
{{- include "kflare.ifAuto" (list $v "hostOwnership" (ternary "shared" "routes" $strrl)) -}}
{{- $wasGo := and (not (empty $v.resolved.previousImage)) (not $strrl) -}}
{{- include "kflare.ifAuto" (list $v.rbac "aggregateToDefaultRoles" (ternary true "read" $wasGo)) -}}
{{- $program := ternary "cloudflare-tunnel-ingress-controller" "kflare" $strrl -}}
{{- include "kflare.ifAuto" (list $v "dnsCommentTemplate" (print "managed by " $program ", tunnel [{{.TunnelName}}]")) -}}
{{- include "kflare.resolveReplicaCount" . -}}
{{- $several := not (has (toString $v.cloudflared.replicaCount) (list "0" "1")) -}}
{{- include "kflare.ifAuto" (list $v.cloudflared.pdb "enabled" (and $v.cloudflared.productionDefaults $several)) -}}
{{- /* An autoscaler that has scaled the Deployment owns its replicas field, so applying replicaCount would conflict. */ -}}
{{- $autoscaler := dict -}}
{{- if $wasGo -}}
  {{- $autoscaler = lookup "autoscaling/v2" "HorizontalPodAutoscaler" .Release.Namespace (include "kflare.fullname" .) -}}
{{- end -}}
{{- $owner := dig "metadata" "annotations" "meta.helm.sh/release-name" "" $autoscaler -}}
{{- include "kflare.ifAuto" (list $v.autoscaling "enabled" (eq $owner .Release.Name)) -}}
{{- $_ := set $v.resolved "several" (gt (int (ternary $v.autoscaling.maxReplicas $v.replicaCount $v.autoscaling.enabled)) 1) -}}
{{- end -}}

{{/*
On a single node, required anti-affinity would leave a second Pod pending, and the running one would then block every rollout.
Counting the nodes needs a right that the user may lack, and would not work in Argo CD.
*/}}
{{- define "kflare.resolveReplicaCount" -}}
{{- $given := .Values.cloudflared -}}
{{- $needsNodes := $given.podAntiAffinity -}}
{{- with $given.affinity }}{{ $needsNodes = (.podAntiAffinity).requiredDuringSchedulingIgnoredDuringExecution }}{{ end -}}
{{- if ne (toString $given.replicaCount) "auto" -}}
{{- else if .Values.resolved.strrl -}}
  {{- $_ := set $given "replicaCount" 1 -}}
{{- else if $needsNodes -}}
  {{- $_ := set $given "replicaCount" 1 -}}
  {{- include "kflare.note" (list . "cloudflared runs one Pod, because its anti-affinity needs a node for each. Set cloudflared.replicaCount to 2 so that a node drain interrupts no host, or to 1 on a single node.") -}}
{{- else -}}
  {{- $_ := set $given "replicaCount" 2 -}}
{{- end -}}
{{- end -}}

{{/* PROTECT_DATA=true turns the deletion guards on, so `auto` must follow them wherever they are set. An argument overrides a variable. */}}
{{- define "kflare.resolveProtectData" -}}
{{- $v := .Values -}}
{{- if eq (toString $v.protectData) "auto" -}}
  {{- $guards := dict "value" $v.deletionGuards -}}
  {{- range $v.extraEnv }}{{ if eq .name "DELETION_GUARDS" }}{{ $guards = . }}{{ end }}{{ end -}}
  {{- range regexFindAll "(?m)^--deletion-guards(=.*|\n[^-].*)?$" (join "\n" $v.extraArgs) -1 -}}
    {{- $guards = dict "value" (regexReplaceAll "^--[a-z-]+[=\n]?" . "") -}}
  {{- end -}}
  {{- $_ := set $v "protectData" (not (regexMatch "(?i)^(false|f|no|n|off|0)$" (toString $guards.value))) -}}
  {{- $_ = set $v.resolved "protectDataFrom" $guards.valueFrom -}}
{{- end -}}
{{- end -}}

{{- define "kflare.checkAccount" -}}
{{- $v := .Values -}}
{{- $c := $v.cloudflare -}}
{{- if not $v.cloudflareAccount.create -}}
{{- else if not $v.customResources -}}
  {{- fail "cloudflareAccount.create needs customResources=true." -}}
{{- else if $c.accountRef -}}
  {{- fail "cloudflare.accountRef names an account that you create yourself. Set either it or cloudflareAccount.create." -}}
{{- else if and $c.secretRef.name $c.secretRef.accountIDKey -}}
  {{- fail "cloudflareAccount.create needs the ID in cloudflare.accountId, and cannot read it from cloudflare.secretRef.accountIDKey." -}}
{{- else if not $c.accountId -}}
  {{- fail "cloudflare.accountId is empty, and cloudflareAccount.create needs the ID. If you pass a shell variable, check that it is set. `kflare init` finds the ID." -}}
{{- else if not (or $c.secretRef.name $c.apiToken) -}}
  {{- fail "cloudflareAccount.create needs an API token: set cloudflare.secretRef.name or cloudflare.apiToken." -}}
{{- else if and $v.crds.enabled (not $v.crds.keep) -}}
  {{- fail "cloudflareAccount.create needs crds.keep=true, because the account's finalizer would block the deletion of its CRD." -}}
{{- end -}}
{{- end -}}

{{- /* The operator would refuse these values only when it starts. */ -}}
{{- define "kflare.checkFormats" -}}
{{- range list "driftCheckInterval" "hostCheckInterval" "reconcileTimeout" "renameGracePeriod" "tokenCheckInterval" "tokenExpiryWarning" -}}
  {{- $duration := toString (get $.Values .) -}}
  {{- if not (regexMatch "^(0|([0-9.]+(ns|us|ms|s|m|h))*)$" $duration) -}}
    {{- fail (printf "%s: %q is not a duration. Use the units s, m and h, such as 30s, 5m, or 24h for a day." . $duration) -}}
  {{- end -}}
{{- end -}}
{{- $isUsed := and .Values.serveIngresses (not (contains "--protocol" (toString .Values.cloudflared.extraArgs))) -}}
{{- if and $isUsed (not (has .Values.cloudflared.protocol (list "" "auto" "quic" "http2" "h2mux"))) -}}
  {{- fail (printf "cloudflared.protocol: cloudflared has no protocol %q. Use auto, quic or http2." .Values.cloudflared.protocol) -}}
{{- end -}}
{{- end -}}

{{- define "kflare.checkRegistry" -}}
{{- $v := .Values -}}
{{- if and $v.ownerID (not $v.registryZone) -}}
  {{- fail "ownerID needs registryZone: the zone for the ownership registry's TXT records, such as example.com." -}}
{{- else if and $v.registryZone (not $v.ownerID) -}}
  {{- fail "registryZone needs ownerID: a name that stays the same when you rebuild the cluster, such as production." -}}
{{- else if and (or $v.failover (int $v.clusterPriority)) (not $v.ownerID) -}}
  {{- fail "clusterPriority and failover need ownerID: the same name in each cluster, such as production." -}}
{{- end -}}
{{- end -}}

{{- define "kflare.resolveTunnel" -}}
{{- $c := .Values.cloudflare -}}
{{- $token := or $c.secretRef.name $c.apiToken -}}
{{- $account := or (and $c.secretRef.name $c.secretRef.accountIDKey) $c.accountId -}}
{{- $name := or (and $c.secretRef.name $c.secretRef.tunnelNameKey) $c.tunnelName -}}
{{- /* The ID and the token may be meant only for the chart's CloudflareAccount. */ -}}
{{- $tunnel := not (empty (ternary $name (or $token $account $name $c.accountRef) .Values.cloudflareAccount.create)) -}}
{{- if and $c.accountRef (or $token $account (not .Values.customResources)) -}}
  {{- fail "cloudflare.accountRef needs customResources=true, and replaces cloudflare.accountId, apiToken and secretRef." -}}
{{- else if and $tunnel (not $name) -}}
  {{- fail "The default tunnel needs a name: set cloudflare.tunnelName." -}}
{{- else if and $tunnel (not $c.accountRef) (not $token) -}}
  {{- fail "The default tunnel needs an API token: set cloudflare.secretRef.name or cloudflare.apiToken." -}}
{{- else if and $tunnel (not $c.accountRef) (not $account) -}}
  {{- fail "The default tunnel needs an account: set cloudflare.accountId." -}}
{{- else if and $c.accountId (not (regexMatch "^[0-9a-fA-F]{32}$" (trim (toString $c.accountId)))) -}}
  {{- fail "cloudflare.accountId must be 32 hexadecimal characters. Quote it, so that YAML does not read it as a number." -}}
{{- else if and (not $tunnel) (not .Values.customResources) -}}
  {{- fail "Without customResources, kflare needs a default tunnel: set cloudflare.accountId, tunnelName and a token. To keep the values of an existing release, pass --reset-then-reuse-values." -}}
{{- end -}}
{{- $_ := set .Values.resolved "tunnel" $tunnel -}}
{{- end -}}
