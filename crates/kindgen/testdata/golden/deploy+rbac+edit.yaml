# Generated from kinds/*.toml (sha256 19fc1d594858d9ea06172c787c2045f604308dd5293ce68ff6af16d6c5f0134c) by kindgen, do not edit.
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
