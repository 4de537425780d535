# Generated from kinds/*.toml by kindgen, do not edit.
apiVersion: v1
kind: Namespace
metadata:
  name: toys
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: toys-ingress
  namespace: toys
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: toys-ingress
rules:
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: toys-ingress
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: toys-ingress
subjects:
- kind: ServiceAccount
  name: toys-ingress
  namespace: toys
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: toys-ingress
  namespace: toys
rules:
# holds one lease
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [toys]
  verbs: [update]
# reads one key where it serves alone
- apiGroups: [""]
  resources: [secrets]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: toys-ingress
  namespace: toys
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: toys-ingress
subjects:
- kind: ServiceAccount
  name: toys-ingress
  namespace: toys
