# Generated from kinds/*.toml (sha256 d2121f1023337237194adae9d7e4b85d83901a39cae106867791842dfd8fb5d3) by kindgen, do not edit.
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
