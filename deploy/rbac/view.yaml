# Generated from kinds/*.toml (sha256 9af751e2b20903440e61576c2c7d34b96d63e12519f27a71ecf99deec18f814a) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: kflare-view
rules:
# Let users with the view role read kflare resources
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts, accessidentityproviders, accessservicetokens, accessgroups, accesspolicies, d1databases, iplists, kvnamespaces, queues, r2buckets, tunnels, tunnelconfigurations, turnstilewidgets, workerscripts, zones, accessapplications, botmanagements, bulkredirectlists, bulkredirectrules, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, dnsrecords, emailroutings, logfieldsrules, managedrulesets, managedrulesetexceptions, managedtransforms, originrules, r2customdomains, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes, zonesettings]
  verbs: [get, list, watch]
