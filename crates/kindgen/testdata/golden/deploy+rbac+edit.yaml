# Generated from kinds/*.toml by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: toys-edit
rules:
# Let the users of this role manage these kflare resources; the other kinds are for cluster admins
- apiGroups: [toys.example]
  resources: [redwidgets]
  verbs: [get, list, watch, create, delete, deletecollection, patch, update]
