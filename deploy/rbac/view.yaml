# Generated from kinds/*.toml (sha256 77f2895b547b825f42bfe00f46dd78960df341cd99c4620081c223595b54a739) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: kflare-view
rules:
# Let users with the view role read kflare resources
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts, accessidentityproviders, accessservicetokens, accessgroups, accesspolicies, d1databases, iplists, kvnamespaces, queues, r2buckets, tunnels, tunnelconfigurations, turnstilewidgets, workerscripts, zones, accessapplications, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, dnsrecords, logfieldsrules, managedrulesets, managedrulesetexceptions, managedtransforms, originrules, r2customdomains, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes]
  verbs: [get, list, watch]
