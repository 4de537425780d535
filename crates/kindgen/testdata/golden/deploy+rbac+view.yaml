# Generated from kinds/*.toml (sha256 360e5f4bacae3dfbd0f9764cd18bb03e6e852a11ad5f37e55bc149c4c9cede7b) by kindgen, do not edit.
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
