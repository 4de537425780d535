{{- include "kflare.resolve" . -}}
{{- if .Values.rbac.create }}
{{- include "kflare.boundPolicy" (list . "adoption" (include "kflare.adoptionPolicy" .) .Values.watchNamespaces) }}
{{- include "kflare.boundPolicy" (list . "operator" (include "kflare.operatorPolicy" .) list) }}
{{- end }}
