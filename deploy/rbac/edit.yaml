# Generated from kinds/*.toml (sha256 f910a5cb2350b78cb8eaee143b2e3c409af52497d6e0e39bcb9a0cf42d8fac1a) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: kflare-edit
rules:
# Let users with the edit role write these kflare resources; the other kinds are for cluster admins
- apiGroups: [kflare.dev]
  resources: [accessservicetokens, accessgroups, accesspolicies, d1databases, iplists, kvnamespaces, queues, r2buckets, tunnels, tunnelconfigurations, turnstilewidgets, workerscripts, zones, accessapplications, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, dnsrecords, logfieldsrules, managedrulesets, managedrulesetexceptions, managedtransforms, originrules, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes]
  verbs: [create, delete, deletecollection, patch, update]
