# Generated from kinds/*.toml (sha256 027b64510ba392f41914f7ecf60871c92144fb8acb8c3edd3f548a80f277da4b) by kindgen, do not edit.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: kflare-edit
rules:
# Let users with the edit role write namespaced kflare resources; accounts are for cluster admins
- apiGroups: [kflare.dev]
  resources: [d1databases, iplists, kvnamespaces, queues, r2buckets, tunnels, tunnelconfigurations, turnstilewidgets, workerscripts, zones, cacherules, compressionrules, configurationrules, dnsrecords, managedrulesets, managedtransforms, originrules, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes]
  verbs: [create, delete, deletecollection, patch, update]
