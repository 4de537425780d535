# Generated from kinds/*.toml by kindgen, do not edit.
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
