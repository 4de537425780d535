# Generated from kinds/*.toml (sha256 ebb0fefba39f6dafe08fe98986ea6e6ba7a60625a4ff07cf8d00edf63c40d01f) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: kflare-edit
rules:
# Let users with the edit role write namespaced kflare resources; accounts are for cluster admins
- apiGroups: [kflare.dev]
  resources: [d1databases, iplists, kvnamespaces, queues, r2buckets, tunnels, tunnelconfigurations, workerscripts, zones, dnsrecords, workerroutes]
  verbs: [create, delete, deletecollection, patch, update]
