# Generated from kinds/*.toml (sha256 cd0f31cb55d8c50219dd89d6a78c28f7a2b5d793765f7d6faa63a3c216665efd) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: kflare-view
rules:
# Let users with the view role read kflare resources
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts, d1databases, iplists, kvnamespaces, queues, r2buckets, tunnels, tunnelconfigurations, workerscripts, zones, cacherules, configurationrules, dnsrecords, managedrulesets, managedtransforms, originrules, ratelimitrules, redirectrules, transformrules, wafcustomrules, workerroutes]
  verbs: [get, list, watch]
