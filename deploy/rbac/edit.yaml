# Generated from kinds/*.toml (sha256 77f2895b547b825f42bfe00f46dd78960df341cd99c4620081c223595b54a739) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: kflare-edit
rules:
# Let users with the edit role write these kflare resources; the other kinds are for cluster admins
- apiGroups: [kflare.dev]
  resources: [accessservicetokens, accessgroups, accesspolicies, d1databases, iplists, kvnamespaces, queues, r2buckets, tunnels, tunnelconfigurations, turnstilewidgets, workerscripts, zones, accessapplications, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, dnsrecords, logfieldsrules, managedrulesets, managedrulesetexceptions, managedtransforms, originrules, r2customdomains, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes]
  verbs: [create, delete, deletecollection, patch, update]
