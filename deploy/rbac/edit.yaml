# Generated from kinds/*.toml by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kflare-edit
rules:
# Let the users of this role manage these kflare resources; the other kinds are for cluster admins
- apiGroups: [kflare.dev]
  resources: [accessservicetokens, accessgroups, accesspolicies, d1databases, emailroutingaddresses, hyperdrives, iplists, kvnamespaces, queues, r2buckets, pagesprojects, tunnels, tunnelconfigurations, turnstilewidgets, workerscripts, zones, accessapplications, apitokens, botmanagements, bulkredirectlists, bulkredirectrules, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, customhostnames, dnsrecords, emailroutings, emailroutingrules, healthchecks, loadbalancers, logfieldsrules, managedrulesets, managedrulesetexceptions, managedtransforms, originrules, pagesdomains, r2customdomains, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes, zonesettings]
  verbs: [get, list, watch, create, delete, deletecollection, patch, update]
