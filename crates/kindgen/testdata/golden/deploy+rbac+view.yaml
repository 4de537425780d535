# Generated from kinds/*.toml (sha256 cf11f009f3b55597dd3027f8e8d819d71322e85502633d2b02445780426c26ff) by kindgen, do not edit.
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
