# Generated from kinds/*.toml by kindgen, do not edit.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kflare-plan
  namespace: kflare-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kflare-plan
rules:
# List kflare resources
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts, accessidentityproviders, accessservicetokens, accessgroups, accesspolicies, d1databases, dnspublishers, emailroutingaddresses, hyperdrives, iplists, kvnamespaces, loadbalancermonitors, notificationwebhooks, queues, r2buckets, pagesprojects, tunnels, loadbalancerpools, tunnelconfigurations, tunnelhostnameroutes, turnstilewidgets, virtualnetworks, tunnelroutes, workerscripts, zones, accessapplications, apitokens, botmanagements, bulkredirectlists, bulkredirectrules, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, customhostnames, dnsrecords, emailroutings, emailroutingrules, healthchecks, loadbalancers, logfieldsrules, logpushjobs, managedrulesets, managedrulesetexceptions, managedtransforms, notificationpolicies, originrules, pagesdomains, r2customdomains, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes, zonesettings]
  verbs: [list]
# Validate manifests with the cluster's CRDs
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  verbs: [get]
# Find the operator's settings, and cloudflared
- apiGroups: [apps]
  resources: [deployments]
  verbs: [list]
# Read the operator's records of its tunnels and kept objects
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [get]
# Read the labels of namespaces, and the identity of the cluster
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get, list]
# Read the code of Workers, and the content of records
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get]
# Find the backends of routes
- apiGroups: [""]
  resources: [services]
  verbs: [list]
# Plan Ingresses
- apiGroups: [networking.k8s.io]
  resources: [ingressclasses, ingresses]
  verbs: [get, list]
# Plan Gateways and their routes
- apiGroups: [gateway.networking.k8s.io]
  resources: [gatewayclasses, gateways, grpcroutes, httproutes, referencegrants]
  verbs: [get, list]
# Plan DNSPublishers
- apiGroups: [externaldns.k8s.io]
  resources: [dnsendpoints]
  verbs: [list]
# For status and check: see whether backends are ready
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list]
# For status and check: read the Warnings about routes
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kflare-plan
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kflare-plan
subjects:
- kind: ServiceAccount
  name: kflare-plan
  namespace: kflare-system
