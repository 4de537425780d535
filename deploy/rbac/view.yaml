# Generated from kinds/*.toml (sha256 d34ecc4335f1137bd28e1f9fe6fed74b5133926ff8999c8c0bd991d74436cb5f) by kindgen, do not edit.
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
