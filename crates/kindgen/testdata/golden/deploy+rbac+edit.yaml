# Generated from kinds/*.toml (sha256 360e5f4bacae3dfbd0f9764cd18bb03e6e852a11ad5f37e55bc149c4c9cede7b) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: toys-edit
rules:
# Let users with the edit role write namespaced kflare resources; accounts are for cluster admins
- apiGroups: [toys.example]
  resources: [redwidgets]
  verbs: [create, delete, deletecollection, patch, update]
