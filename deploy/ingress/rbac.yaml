# Generated from kinds/*.toml by kindgen, do not edit.
apiVersion: v1
kind: Namespace
metadata:
  name: kflare-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kflare-ingress
  namespace: kflare-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kflare-ingress
rules:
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
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: kflare-ingress
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: kflare-ingress
subjects:
- kind: ServiceAccount
  name: kflare-ingress
  namespace: kflare-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: kflare-ingress
  namespace: kflare-system
rules:
# Check at startup that kflare's namespace exists. Otherwise it would wait for its Lease forever
- apiGroups: [""]
  resources: [namespaces]
  resourceNames: [kflare-system]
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
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: kflare-ingress
  namespace: kflare-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: kflare-ingress
subjects:
- kind: ServiceAccount
  name: kflare-ingress
  namespace: kflare-system
