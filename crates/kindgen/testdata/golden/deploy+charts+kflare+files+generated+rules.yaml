# Generated from kinds/*.toml by kindgen, do not edit.
managerCluster:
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
managerNamespace:
# holds one lease
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [toys]
  verbs: [update]
ingressCluster:
ingressNamespace:
# holds one lease
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [toys]
  verbs: [update]
# reads one key where it serves alone
- apiGroups: [""]
  resources: [secrets]
  verbs: [get]
view:
# Let users with the view role read kflare resources
- apiGroups: [toys.example]
  resources: [shelves, redwidgets]
  verbs: [get, list, watch]
edit:
# Let the users of this role manage these kflare resources; the other kinds are for cluster admins
- apiGroups: [toys.example]
  resources: [redwidgets]
  verbs: [get, list, watch, create, delete, deletecollection, patch, update]
