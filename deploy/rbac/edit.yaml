# Generated from kinds/*.toml (sha256 d34ecc4335f1137bd28e1f9fe6fed74b5133926ff8999c8c0bd991d74436cb5f) by kindgen, do not edit.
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
