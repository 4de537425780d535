{{/* Checks the values of Gateway API. They may be anything while it is off, because --reuse-values keeps STRRL's defaults. */}}
{{- define "kflare.checkGatewayAPI" -}}
{{- $v := .Values -}}
{{- $g := $v.gatewayAPI -}}
{{- if not $g.enabled -}}
{{- else if or $g.baseDomain $g.labelSuffix -}}
  {{- fail "gatewayAPI.baseDomain and labelSuffix are not supported: kflare runs no proxy and gives a Gateway no hostname of its own, so those hosts would stop working. Name the hosts in your HTTPRoutes, then set both values to \"\". See docs/migrate-from-strrl.md." -}}
{{- else if not $v.serveIngresses -}}
  {{- fail "gatewayAPI.enabled needs serveIngresses=true, because Gateways and Ingresses share their tunnels." -}}
{{- else if and $g.parametersRef (not $v.customResources) -}}
  {{- fail "gatewayAPI.parametersRef needs customResources=true." -}}
{{- else if and (eq (toString $g.parametersRef.kind) "Tunnel") (not $g.parametersRef.namespace) -}}
  {{- fail "Set gatewayAPI.parametersRef.namespace to the namespace of the Tunnel." -}}
{{- else if and $g.gatewayClassName (not (or $g.parametersRef $v.resolved.tunnel $v.observeOnly)) -}}
  {{- include "kflare.note" (list . (printf "GatewayClass %s is not accepted until it has a tunnel. Configure the default tunnel, or set gatewayAPI.parametersRef." $g.gatewayClassName)) -}}
{{- end -}}
{{- end -}}

{{/* The rules that Gateway API adds to the unrestricted ClusterRole. deploy/gateway/rbac.yaml explains them. */}}
{{- define "kflare.gatewayRules" -}}
{{- $v := .Values -}}
- {apiGroups: [gateway.networking.k8s.io], resources: [gatewayclasses, gateways, grpcroutes, httproutes, referencegrants], verbs: [list, watch]}
{{- if not $v.customResources }}
- {apiGroups: [""], resources: [namespaces], verbs: [list, watch]}
{{- end }}
{{- if not $v.observeOnly }}
- {apiGroups: [gateway.networking.k8s.io], resources: [gateways, httproutes], verbs: [patch]}
- {apiGroups: [gateway.networking.k8s.io], resources: [gatewayclasses/status, gateways/status, httproutes/status], verbs: [patch]}
{{- if $v.customResources }}
- {apiGroups: [kflare.dev], resources: [tunnels], verbs: [{{ ternary "delete" "create" $v.prepareUninstall }}]}
{{- end }}
{{- end }}
{{- end -}}
