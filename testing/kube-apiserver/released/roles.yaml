apiVersion: v1
kind: Namespace
metadata:
  name: released
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: released
  namespace: released
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: released
rules:
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts, d1databases, iplists, kvnamespaces, queues, r2buckets, tunnels, tunnelconfigurations, workerscripts, zones, cacherules, configurationrules, dnsrecords, managedrulesets, managedtransforms, originrules, ratelimitrules, redirectrules, transformrules, wafcustomrules, workerroutes]
  verbs: [list, watch, patch]
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts/status, d1databases/status, iplists/status, kvnamespaces/status, queues/status, r2buckets/status, tunnels/status, tunnelconfigurations/status, workerscripts/status, zones/status, cacherules/status, configurationrules/status, dnsrecords/status, managedrulesets/status, managedtransforms/status, originrules/status, ratelimitrules/status, redirectrules/status, transformrules/status, wafcustomrules/status, workerroutes/status]
  verbs: [patch]
- apiGroups: [""]
  resources: [secrets]
  verbs: [create, delete]
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, list, watch, patch]
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, list, watch]
- apiGroups: [""]
  resources: [namespaces]
  verbs: [list, watch]
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create]
- apiGroups: [networking.k8s.io]
  resources: [ingresses]
  verbs: [list, watch, patch]
- apiGroups: [networking.k8s.io]
  resources: [ingresses/status]
  verbs: [patch]
- apiGroups: [networking.k8s.io]
  resources: [ingressclasses]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [services]
  verbs: [list, watch]
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, list, watch, create, patch, delete]
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: released
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: released
subjects:
- kind: ServiceAccount
  name: released
  namespace: released
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: released
  namespace: released
rules:
- apiGroups: [""]
  resources: [namespaces]
  resourceNames: [released]
  verbs: [get]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [a634e97e.kflare.dev]
  verbs: [get, patch, update]
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [cloudflare-tunnel-ingress-controller.strrl.dev]
  verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: released
  namespace: released
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: released
subjects:
- kind: ServiceAccount
  name: released
  namespace: released
