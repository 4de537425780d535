# Generated from kinds/*.toml by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: kflare-view
rules:
# Let users with the view role read kflare resources
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts, accessidentityproviders, accessservicetokens, accessgroups, accesspolicies, d1databases, dnspublishers, emailroutingaddresses, hyperdrives, iplists, kvnamespaces, loadbalancermonitors, notificationwebhooks, queues, r2buckets, pagesprojects, tunnels, loadbalancerpools, tunnelconfigurations, tunnelhostnameroutes, turnstilewidgets, virtualnetworks, tunnelroutes, workerscripts, zones, accessapplications, apitokens, botmanagements, bulkredirectlists, bulkredirectrules, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, customhostnames, dnsrecords, emailroutings, emailroutingrules, healthchecks, loadbalancers, logfieldsrules, logpushjobs, managedrulesets, managedrulesetexceptions, managedtransforms, notificationpolicies, originrules, pagesdomains, r2customdomains, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes, zonesettings]
  verbs: [get, list, watch]
