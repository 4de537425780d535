{{- /* FieldExport stands for the kinds that the new chart lacks. Their CRDs and resources must survive the upgrade. */}}
{{- range $kind := list "CloudflareAccount" "Zone" "DNSRecord" "Tunnel" "TunnelConfiguration" "WorkerScript" "FieldExport" }}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: {{ lower $kind }}s.kflare.dev
  annotations: {helm.sh/resource-policy: keep}
spec:
  group: kflare.dev
  names: {kind: {{ $kind }}, plural: {{ lower $kind }}s, categories: [kflare]}
  scope: {{ eq $kind "CloudflareAccount" | ternary "Cluster" "Namespaced" }}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
{{- end }}
