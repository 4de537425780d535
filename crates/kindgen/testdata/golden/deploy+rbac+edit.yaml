# Generated from kinds/*.toml (sha256 cf11f009f3b55597dd3027f8e8d819d71322e85502633d2b02445780426c26ff) by kindgen, do not edit.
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
