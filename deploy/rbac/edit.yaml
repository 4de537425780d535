# Generated from kinds/*.toml (sha256 0840a7c1cc18b8ae5ba235cd8a623cc91417d9c36d0237021361722b3dfa71f5) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: kflare-edit
rules:
# Let users with the edit role write namespaced kflare resources; accounts are for cluster admins
- apiGroups: [kflare.dev]
  resources: [d1databases, iplists, kvnamespaces, queues, r2buckets, tunnels, tunnelconfigurations, turnstilewidgets, workerscripts, zones, cacherules, compressionrules, configurationrules, dnsrecords, managedrulesets, managedtransforms, originrules, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes]
  verbs: [create, delete, deletecollection, patch, update]
