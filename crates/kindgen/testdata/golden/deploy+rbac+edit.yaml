# Generated from kinds/*.toml by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: toys-edit
rules:
# Let users with the edit role write these kflare resources; the other kinds are for cluster admins
- apiGroups: [toys.example]
  resources: [redwidgets]
  verbs: [create, delete, deletecollection, patch, update]
