# Generated from kinds/*.toml by kindgen, do not edit.
managerCluster:
# Watch kflare resources
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts, accessidentityproviders, accessservicetokens, accessgroups, accesspolicies, d1databases, dnspublishers, emailroutingaddresses, hyperdrives, iplists, kvnamespaces, loadbalancermonitors, notificationwebhooks, queues, r2buckets, pagesprojects, tunnels, loadbalancerpools, tunnelconfigurations, tunnelhostnameroutes, turnstilewidgets, virtualnetworks, tunnelroutes, workerscripts, zones, accessapplications, apitokens, botmanagements, bulkredirectlists, bulkredirectrules, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, customhostnames, dnsrecords, emailroutings, emailroutingrules, healthchecks, loadbalancers, logfieldsrules, logpushjobs, managedrulesets, managedrulesetexceptions, managedtransforms, notificationpolicies, originrules, pagesdomains, r2customdomains, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes, zonesettings]
  verbs: [list, watch]
# Patch their finalizers, labels and annotations
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts, accessidentityproviders, accessservicetokens, accessgroups, accesspolicies, d1databases, emailroutingaddresses, hyperdrives, iplists, kvnamespaces, loadbalancermonitors, notificationwebhooks, queues, r2buckets, pagesprojects, tunnels, loadbalancerpools, tunnelconfigurations, tunnelhostnameroutes, turnstilewidgets, virtualnetworks, tunnelroutes, workerscripts, zones, accessapplications, apitokens, botmanagements, bulkredirectlists, bulkredirectrules, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, customhostnames, dnsrecords, emailroutings, emailroutingrules, healthchecks, loadbalancers, logfieldsrules, logpushjobs, managedrulesets, managedrulesetexceptions, managedtransforms, notificationpolicies, originrules, pagesdomains, r2customdomains, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes, zonesettings]
  verbs: [patch]
# Update the status of kflare resources
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts/status, accessidentityproviders/status, accessservicetokens/status, accessgroups/status, accesspolicies/status, d1databases/status, dnspublishers/status, emailroutingaddresses/status, hyperdrives/status, iplists/status, kvnamespaces/status, loadbalancermonitors/status, notificationwebhooks/status, queues/status, r2buckets/status, pagesprojects/status, tunnels/status, loadbalancerpools/status, tunnelconfigurations/status, tunnelhostnameroutes/status, turnstilewidgets/status, virtualnetworks/status, tunnelroutes/status, workerscripts/status, zones/status, accessapplications/status, apitokens/status, botmanagements/status, bulkredirectlists/status, bulkredirectrules/status, cacheresponserules/status, cacherules/status, compressionrules/status, configurationrules/status, customerrorrules/status, customhostnames/status, dnsrecords/status, emailroutings/status, emailroutingrules/status, healthchecks/status, loadbalancers/status, logfieldsrules/status, logpushjobs/status, managedrulesets/status, managedrulesetexceptions/status, managedtransforms/status, notificationpolicies/status, originrules/status, pagesdomains/status, r2customdomains/status, ratelimitrules/status, redirectrules/status, transformrules/status, wafcustomrules/status, workercustomdomains/status, workerroutes/status, zonesettings/status]
  verbs: [patch]
# Keep the Cloudflare objects of resources that are deleted because their CRD is
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [cloudflareaccounts.kflare.dev, accessidentityproviders.kflare.dev, accessservicetokens.kflare.dev, accessgroups.kflare.dev, accesspolicies.kflare.dev, d1databases.kflare.dev, emailroutingaddresses.kflare.dev, hyperdrives.kflare.dev, iplists.kflare.dev, kvnamespaces.kflare.dev, loadbalancermonitors.kflare.dev, notificationwebhooks.kflare.dev, queues.kflare.dev, r2buckets.kflare.dev, pagesprojects.kflare.dev, tunnels.kflare.dev, loadbalancerpools.kflare.dev, tunnelconfigurations.kflare.dev, tunnelhostnameroutes.kflare.dev, turnstilewidgets.kflare.dev, virtualnetworks.kflare.dev, tunnelroutes.kflare.dev, workerscripts.kflare.dev, zones.kflare.dev, accessapplications.kflare.dev, apitokens.kflare.dev, botmanagements.kflare.dev, bulkredirectlists.kflare.dev, bulkredirectrules.kflare.dev, cacheresponserules.kflare.dev, cacherules.kflare.dev, compressionrules.kflare.dev, configurationrules.kflare.dev, customerrorrules.kflare.dev, customhostnames.kflare.dev, dnsrecords.kflare.dev, emailroutings.kflare.dev, emailroutingrules.kflare.dev, healthchecks.kflare.dev, loadbalancers.kflare.dev, logfieldsrules.kflare.dev, logpushjobs.kflare.dev, managedrulesets.kflare.dev, managedrulesetexceptions.kflare.dev, managedtransforms.kflare.dev, notificationpolicies.kflare.dev, originrules.kflare.dev, pagesdomains.kflare.dev, r2customdomains.kflare.dev, ratelimitrules.kflare.dev, redirectrules.kflare.dev, transformrules.kflare.dev, wafcustomrules.kflare.dev, workercustomdomains.kflare.dev, workerroutes.kflare.dev, zonesettings.kflare.dev]
  verbs: [get]
# Create Secrets for credentials that Cloudflare issues; delete the old one after a name change
- apiGroups: [""]
  resources: [secrets]
  verbs: [create, delete]
# Read API tokens and Workers' secrets on demand (list and watch fetch metadata only), add a finalizer to token Secrets in use, and update the Secrets that hold credentials issued by Cloudflare
- apiGroups: [""]
  resources: [secrets]
  verbs: [get, list, watch, patch]
# Read the code of Workers and the content of DNSRecords on demand (list and watch fetch metadata only, and start with the first resource that uses a ConfigMap)
- apiGroups: [""]
  resources: [configmaps]
  verbs: [get, list, watch]
# Watch namespace labels, to evaluate allowedNamespaces
- apiGroups: [""]
  resources: [namespaces]
  verbs: [list, watch]
# Create an Event when a Ready condition changes. List them for kflare status and kflare check in the operator's Pod
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, list]
# Watch Ingresses when the Ingress controller is enabled, and add a finalizer to those of kflare's class
- apiGroups: [networking.k8s.io]
  resources: [ingresses]
  verbs: [list, watch, patch]
# Create and delete the AccessApplications of routes with the annotation kflare.dev/login
- apiGroups: [kflare.dev]
  resources: [accessapplications]
  verbs: [create, delete]
# Publish the tunnel's address in the status of an Ingress
- apiGroups: [networking.k8s.io]
  resources: [ingresses/status]
  verbs: [patch]
# Watch IngressClasses, to decide which Ingresses kflare handles
- apiGroups: [networking.k8s.io]
  resources: [ingressclasses]
  verbs: [list, watch]
# Watch Services, to resolve the names and ports of Ingress backends
- apiGroups: [""]
  resources: [services]
  verbs: [list, watch]
# Watch EndpointSlices for the host check, to report hosts whose Service has no serving endpoint
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list, watch]
# Watch Gateways and their routes, from the time that a DNSPublisher or a DNSRecord takes hosts or addresses from them
- apiGroups: [gateway.networking.k8s.io]
  resources: [gateways, grpcroutes, httproutes]
  verbs: [list, watch]
# Watch DNSEndpoints, from the time that a DNSPublisher has them as a source
- apiGroups: [externaldns.k8s.io]
  resources: [dnsendpoints]
  verbs: [list, watch]
# Manage a cloudflared Deployment for each Tunnel that an IngressClass references, in the Tunnel's namespace. Also list Deployments in kflare's namespace, to find its own and that of STRRL's ingress controller
- apiGroups: [apps]
  resources: [deployments]
  verbs: [get, list, watch, create, patch, delete]
# Manage a PodDisruptionBudget for each of these cloudflared Deployments
- apiGroups: [policy]
  resources: [poddisruptionbudgets]
  verbs: [get, list, watch, create, patch, delete]
managerNamespace:
# Check at startup that kflare's namespace exists. Otherwise it would wait for its Lease forever
- apiGroups: [""]
  resources: [namespaces]
  resourceNames: [RELEASE_NAMESPACE]
  verbs: [get]
# Create the leader election Lease. RBAC cannot restrict create to a resource name
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
# Read and renew the leader election Lease, and annotate it with the ID of the tunnel whose rules kflare manages
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [a634e97e.kflare.dev]
  verbs: [get, patch, update]
# Hold the Lease of STRRL's ingress controller, so that it does not write to the tunnel at the same time
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [cloudflare-tunnel-ingress-controller.strrl.dev]
  verbs: [get, update]
ingressCluster:
# Create an Event when a Ready condition changes. List them for kflare status and kflare check in the operator's Pod
- apiGroups: [events.k8s.io]
  resources: [events]
  verbs: [create, list]
# Watch Ingresses when the Ingress controller is enabled, and add a finalizer to those of kflare's class
- apiGroups: [networking.k8s.io]
  resources: [ingresses]
  verbs: [list, watch, patch]
# Publish the tunnel's address in the status of an Ingress
- apiGroups: [networking.k8s.io]
  resources: [ingresses/status]
  verbs: [patch]
# Watch IngressClasses, to decide which Ingresses kflare handles
- apiGroups: [networking.k8s.io]
  resources: [ingressclasses]
  verbs: [list, watch]
# Watch Services, to resolve the names and ports of Ingress backends
- apiGroups: [""]
  resources: [services]
  verbs: [list, watch]
# Watch EndpointSlices for the host check, to report hosts whose Service has no serving endpoint
- apiGroups: [discovery.k8s.io]
  resources: [endpointslices]
  verbs: [list, watch]
ingressNamespace:
# Check at startup that kflare's namespace exists. Otherwise it would wait for its Lease forever
- apiGroups: [""]
  resources: [namespaces]
  resourceNames: [RELEASE_NAMESPACE]
  verbs: [get]
# Create the leader election Lease. RBAC cannot restrict create to a resource name
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  verbs: [create]
# Read and renew the leader election Lease, and annotate it with the ID of the tunnel whose rules kflare manages
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [a634e97e.kflare.dev]
  verbs: [get, patch, update]
# Hold the Lease of STRRL's ingress controller, so that it does not write to the tunnel at the same time
- apiGroups: [coordination.k8s.io]
  resources: [leases]
  resourceNames: [cloudflare-tunnel-ingress-controller.strrl.dev]
  verbs: [get, update]
# Create the tunnel token Secret for cloudflared. RBAC cannot restrict create to a resource name
- apiGroups: [""]
  resources: [secrets]
  verbs: [create]
# Apply and watch the cloudflared Deployment. Also list Deployments, to find kflare's own and that of STRRL's ingress controller
- apiGroups: [apps]
  resources: [deployments]
  verbs: [create, list, patch, watch]
# Delete the second cloudflared Deployment, which runs only while hosts move to a new default tunnel
- apiGroups: [apps]
  resources: [deployments]
  resourceNames: [controlled-cloudflared-connector-interim]
  verbs: [delete]
# Read and apply the Secret that holds the default tunnel's token, and watch its metadata
- apiGroups: [""]
  resources: [secrets]
  resourceNames: [controlled-cloudflared-token]
  verbs: [get, list, patch, watch]
view:
# Let users with the view role read kflare resources
- apiGroups: [kflare.dev]
  resources: [cloudflareaccounts, accessidentityproviders, accessservicetokens, accessgroups, accesspolicies, d1databases, dnspublishers, emailroutingaddresses, hyperdrives, iplists, kvnamespaces, loadbalancermonitors, notificationwebhooks, queues, r2buckets, pagesprojects, tunnels, loadbalancerpools, tunnelconfigurations, tunnelhostnameroutes, turnstilewidgets, virtualnetworks, tunnelroutes, workerscripts, zones, accessapplications, apitokens, botmanagements, bulkredirectlists, bulkredirectrules, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, customhostnames, dnsrecords, emailroutings, emailroutingrules, healthchecks, loadbalancers, logfieldsrules, logpushjobs, managedrulesets, managedrulesetexceptions, managedtransforms, notificationpolicies, originrules, pagesdomains, r2customdomains, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes, zonesettings]
  verbs: [get, list, watch]
edit:
# Let the users of this role manage these kflare resources; the other kinds are for cluster admins
- apiGroups: [kflare.dev]
  resources: [accessservicetokens, accessgroups, accesspolicies, d1databases, emailroutingaddresses, hyperdrives, iplists, kvnamespaces, queues, r2buckets, pagesprojects, tunnels, tunnelconfigurations, turnstilewidgets, workerscripts, zones, accessapplications, apitokens, botmanagements, bulkredirectlists, bulkredirectrules, cacheresponserules, cacherules, compressionrules, configurationrules, customerrorrules, customhostnames, dnsrecords, emailroutings, emailroutingrules, healthchecks, loadbalancers, logfieldsrules, managedrulesets, managedrulesetexceptions, managedtransforms, originrules, pagesdomains, r2customdomains, ratelimitrules, redirectrules, transformrules, wafcustomrules, workercustomdomains, workerroutes, zonesettings]
  verbs: [get, list, watch, create, delete, deletecollection, patch, update]
