# Generated from kinds/*.toml (sha256 2b62297bc72a84a1e86e2070f24b85c067addbfdc9b0f413220d8e3c7dc4a9e7) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: kflare-view
rules:
# Let users with the view role read kflare resources
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts, d1databases, iplists, kvnamespaces, queues, r2buckets, tunnels, tunnelconfigurations, turnstilewidgets, workerscripts, zones, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, dnsrecords, logfieldsrules, managedrulesets, managedrulesetexceptions, managedtransforms, originrules, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes]
  verbs: [get, list, watch]
