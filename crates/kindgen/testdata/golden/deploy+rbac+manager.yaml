# Generated from kinds/*.toml by kindgen, do not edit.
apiVersion: v1
kind: Namespace
metadata:
  name: toys
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: toys
  namespace: toys
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: toys
rules:
# Watch kflare resources
- apiGroups: [toys.example]
  resources: [shelves, redwidgets]
  verbs: [list, watch]
# Patch their finalizers, labels and annotations
- apiGroups: [toys.example]
  resources: [shelves, redwidgets]
  verbs: [patch]
# Update the status of kflare resources
- apiGroups: [toys.example]
  resources: [shelves/status, redwidgets/status]
  verbs: [patch]
# Keep the Cloudflare objects of resources that are deleted because their CRD is
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [shelves.toys.example, redwidgets.toys.example]
  verbs: [get]
# reads keys
- apiGroups: [""]
  resources: [secrets]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: toys
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: toys
subjects:
- kind: ServiceAccount
  name: toys
  namespace: toys
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: toys
  namespace: toys
rules:
# holds one lease
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [toys]
  verbs: [update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: toys
  namespace: toys
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: toys
subjects:
- kind: ServiceAccount
  name: toys
  namespace: toys
