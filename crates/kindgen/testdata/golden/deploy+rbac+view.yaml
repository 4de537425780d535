# Generated from kinds/*.toml (sha256 19fc1d594858d9ea06172c787c2045f604308dd5293ce68ff6af16d6c5f0134c) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: toys-view
rules:
# Let users with the view role read kflare resources
- apiGroups: [toys.example]
  resources: [shelves, redwidgets]
  verbs: [get, list, watch]
