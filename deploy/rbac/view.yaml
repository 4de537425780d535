# Generated from kinds/*.toml (sha256 d2121f1023337237194adae9d7e4b85d83901a39cae106867791842dfd8fb5d3) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: kflare-view
rules:
# Let users with the view role read kflare resources
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts, d1databases, iplists, kvnamespaces, queues, r2buckets, tunnels, tunnelconfigurations, workerscripts, zones, dnsrecords, workerroutes]
  verbs: [get, list, watch]
