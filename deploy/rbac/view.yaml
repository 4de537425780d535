# Generated from kinds/*.toml (sha256 027b64510ba392f41914f7ecf60871c92144fb8acb8c3edd3f548a80f277da4b) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: kflare-view
rules:
# Let users with the view role read kflare resources
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts, d1databases, iplists, kvnamespaces, queues, r2buckets, tunnels, tunnelconfigurations, turnstilewidgets, workerscripts, zones, cacherules, compressionrules, configurationrules, dnsrecords, managedrulesets, managedtransforms, originrules, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes]
  verbs: [get, list, watch]
