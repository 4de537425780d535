# Optional role for Gateway API, in addition to those of deploy/install.yaml, deploy/kustomize or deploy/rbac.
# With deploy/ingress, bind it to the ServiceAccount kflare-ingress instead, and leave out the last rule.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kflare-gateway
rules:
# Watch the objects of Gateway API
- apiGroups: [gateway.networking.k8s.io]
  resources: [gatewayclasses, gateways, grpcroutes, httproutes, referencegrants]
  verbs: [list, watch]
# Watch namespace labels, to evaluate allowedRoutes
- apiGroups: [""]
  resources: [namespaces]
  verbs: [list, watch]
# Add and remove kflare's finalizer
- apiGroups: [gateway.networking.k8s.io]
  resources: [gateways, httproutes]
  verbs: [patch]
# Report conditions and addresses
- apiGroups: [gateway.networking.k8s.io]
  resources: [gatewayclasses/status, gateways/status, httproutes/status]
  verbs: [patch]
# Create the Tunnel of a Gateway whose class references a CloudflareAccount
- apiGroups: [kflare.dev]
  resources: [tunnels]
  verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kflare-gateway
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kflare-gateway
subjects:
- kind: ServiceAccount
  name: kflare
  namespace: kflare-system
