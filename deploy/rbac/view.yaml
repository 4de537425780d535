# Generated from kinds/*.toml (sha256 b1a59cb9c0a26dfc85d54e1e8b7a80d1f71a930d2dc5c690c5ba7eba58b17e2d) by kindgen, do not edit.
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
