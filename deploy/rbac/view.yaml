# Generated from kinds/*.toml (sha256 f910a5cb2350b78cb8eaee143b2e3c409af52497d6e0e39bcb9a0cf42d8fac1a) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: kflare-view
rules:
# Let users with the view role read kflare resources
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts, accessidentityproviders, accessservicetokens, accessgroups, accesspolicies, d1databases, iplists, kvnamespaces, queues, r2buckets, tunnels, tunnelconfigurations, turnstilewidgets, workerscripts, zones, accessapplications, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, dnsrecords, logfieldsrules, managedrulesets, managedrulesetexceptions, managedtransforms, originrules, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes]
  verbs: [get, list, watch]
