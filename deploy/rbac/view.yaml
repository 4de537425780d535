# Generated from kinds/*.toml (sha256 a738e2d2dfa9fe5cbf00b58fb8329b648782b751c0dd10393fcdfd3e45c0e2a3) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: kflare-view
rules:
# Let users with the view role read kflare resources
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts, accessidentityproviders, accessservicetokens, accessgroups, accesspolicies, d1databases, dnspublishers, emailroutingaddresses, iplists, kvnamespaces, queues, r2buckets, pagesprojects, tunnels, tunnelconfigurations, tunnelhostnameroutes, turnstilewidgets, virtualnetworks, tunnelroutes, workerscripts, zones, accessapplications, apitokens, botmanagements, bulkredirectlists, bulkredirectrules, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, dnsrecords, emailroutings, emailroutingrules, logfieldsrules, managedrulesets, managedrulesetexceptions, managedtransforms, originrules, pagesdomains, r2customdomains, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes, zonesettings]
  verbs: [get, list, watch]
