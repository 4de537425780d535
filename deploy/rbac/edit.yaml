# Generated from kinds/*.toml (sha256 5604d4411832f31a046c54a835dc25b37ea1765d449f18f8d8475f2e219a1720) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: kflare-edit
rules:
# Let users with the edit role write these kflare resources; the other kinds are for cluster admins
- apiGroups: [kflare.dev]
  resources: [accessservicetokens, accessgroups, accesspolicies, d1databases, emailroutingaddresses, iplists, kvnamespaces, queues, r2buckets, pagesprojects, tunnels, tunnelconfigurations, turnstilewidgets, workerscripts, zones, accessapplications, botmanagements, bulkredirectlists, bulkredirectrules, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, dnsrecords, emailroutings, emailroutingrules, logfieldsrules, managedrulesets, managedrulesetexceptions, managedtransforms, originrules, pagesdomains, r2customdomains, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes, zonesettings]
  verbs: [create, delete, deletecollection, patch, update]
