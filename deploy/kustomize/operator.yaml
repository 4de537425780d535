# Generated from deploy/charts/kflare by deploy/generate.py, do not edit.
apiVersion: v1
kind: Namespace
metadata:
  name: kflare-system
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: "kflare"
  namespace: "kflare-system"
  labels:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/component: controller
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: "kflare-cloudflared-config"
  namespace: "kflare-system"
  labels:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/component: controller
data:
  config.json: |
    {"podSecurityContext":{"runAsNonRoot":true,"runAsUser":65532,"seccompProfile":{"type":"RuntimeDefault"}},"resources":{"requests":{"cpu":"10m","memory":"32Mi"}},"securityContext":{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]},"readOnlyRootFilesystem":true}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: kflare-manager
rules:
  - apiGroups:
    - kflare.dev
    resources:
    - cloudflareaccounts
    - accessidentityproviders
    - accessservicetokens
    - accessgroups
    - accesspolicies
    - d1databases
    - dnspublishers
    - emailroutingaddresses
    - hyperdrives
    - iplists
    - kvnamespaces
    - loadbalancermonitors
    - notificationwebhooks
    - queues
    - r2buckets
    - pagesprojects
    - tunnels
    - loadbalancerpools
    - tunnelconfigurations
    - tunnelhostnameroutes
    - turnstilewidgets
    - virtualnetworks
    - tunnelroutes
    - workerscripts
    - zones
    - accessapplications
    - apitokens
    - botmanagements
    - bulkredirectlists
    - bulkredirectrules
    - cacheresponserules
    - cacherules
    - compressionrules
    - configurationrules
    - customerrorrules
    - customhostnames
    - dnsrecords
    - emailroutings
    - emailroutingrules
    - healthchecks
    - loadbalancers
    - logfieldsrules
    - logpushjobs
    - managedrulesets
    - managedrulesetexceptions
    - managedtransforms
    - notificationpolicies
    - originrules
    - pagesdomains
    - r2customdomains
    - ratelimitrules
    - redirectrules
    - transformrules
    - wafcustomrules
    - workercustomdomains
    - workerroutes
    - zonesettings
    verbs:
    - list
    - watch
  - apiGroups:
    - kflare.dev
    resources:
    - cloudflareaccounts
    - accessidentityproviders
    - accessservicetokens
    - accessgroups
    - accesspolicies
    - d1databases
    - emailroutingaddresses
    - hyperdrives
    - iplists
    - kvnamespaces
    - loadbalancermonitors
    - notificationwebhooks
    - queues
    - r2buckets
    - pagesprojects
    - tunnels
    - loadbalancerpools
    - tunnelconfigurations
    - tunnelhostnameroutes
    - turnstilewidgets
    - virtualnetworks
    - tunnelroutes
    - workerscripts
    - zones
    - accessapplications
    - apitokens
    - botmanagements
    - bulkredirectlists
    - bulkredirectrules
    - cacheresponserules
    - cacherules
    - compressionrules
    - configurationrules
    - customerrorrules
    - customhostnames
    - dnsrecords
    - emailroutings
    - emailroutingrules
    - healthchecks
    - loadbalancers
    - logfieldsrules
    - logpushjobs
    - managedrulesets
    - managedrulesetexceptions
    - managedtransforms
    - notificationpolicies
    - originrules
    - pagesdomains
    - r2customdomains
    - ratelimitrules
    - redirectrules
    - transformrules
    - wafcustomrules
    - workercustomdomains
    - workerroutes
    - zonesettings
    verbs:
    - patch
  - apiGroups:
    - kflare.dev
    resources:
    - cloudflareaccounts/status
    - accessidentityproviders/status
    - accessservicetokens/status
    - accessgroups/status
    - accesspolicies/status
    - d1databases/status
    - dnspublishers/status
    - emailroutingaddresses/status
    - hyperdrives/status
    - iplists/status
    - kvnamespaces/status
    - loadbalancermonitors/status
    - notificationwebhooks/status
    - queues/status
    - r2buckets/status
    - pagesprojects/status
    - tunnels/status
    - loadbalancerpools/status
    - tunnelconfigurations/status
    - tunnelhostnameroutes/status
    - turnstilewidgets/status
    - virtualnetworks/status
    - tunnelroutes/status
    - workerscripts/status
    - zones/status
    - accessapplications/status
    - apitokens/status
    - botmanagements/status
    - bulkredirectlists/status
    - bulkredirectrules/status
    - cacheresponserules/status
    - cacherules/status
    - compressionrules/status
    - configurationrules/status
    - customerrorrules/status
    - customhostnames/status
    - dnsrecords/status
    - emailroutings/status
    - emailroutingrules/status
    - healthchecks/status
    - loadbalancers/status
    - logfieldsrules/status
    - logpushjobs/status
    - managedrulesets/status
    - managedrulesetexceptions/status
    - managedtransforms/status
    - notificationpolicies/status
    - originrules/status
    - pagesdomains/status
    - r2customdomains/status
    - ratelimitrules/status
    - redirectrules/status
    - transformrules/status
    - wafcustomrules/status
    - workercustomdomains/status
    - workerroutes/status
    - zonesettings/status
    verbs:
    - patch
  - apiGroups:
    - apiextensions.k8s.io
    resourceNames:
    - cloudflareaccounts.kflare.dev
    - accessidentityproviders.kflare.dev
    - accessservicetokens.kflare.dev
    - accessgroups.kflare.dev
    - accesspolicies.kflare.dev
    - d1databases.kflare.dev
    - emailroutingaddresses.kflare.dev
    - hyperdrives.kflare.dev
    - iplists.kflare.dev
    - kvnamespaces.kflare.dev
    - loadbalancermonitors.kflare.dev
    - notificationwebhooks.kflare.dev
    - queues.kflare.dev
    - r2buckets.kflare.dev
    - pagesprojects.kflare.dev
    - tunnels.kflare.dev
    - loadbalancerpools.kflare.dev
    - tunnelconfigurations.kflare.dev
    - tunnelhostnameroutes.kflare.dev
    - turnstilewidgets.kflare.dev
    - virtualnetworks.kflare.dev
    - tunnelroutes.kflare.dev
    - workerscripts.kflare.dev
    - zones.kflare.dev
    - accessapplications.kflare.dev
    - apitokens.kflare.dev
    - botmanagements.kflare.dev
    - bulkredirectlists.kflare.dev
    - bulkredirectrules.kflare.dev
    - cacheresponserules.kflare.dev
    - cacherules.kflare.dev
    - compressionrules.kflare.dev
    - configurationrules.kflare.dev
    - customerrorrules.kflare.dev
    - customhostnames.kflare.dev
    - dnsrecords.kflare.dev
    - emailroutings.kflare.dev
    - emailroutingrules.kflare.dev
    - healthchecks.kflare.dev
    - loadbalancers.kflare.dev
    - logfieldsrules.kflare.dev
    - logpushjobs.kflare.dev
    - managedrulesets.kflare.dev
    - managedrulesetexceptions.kflare.dev
    - managedtransforms.kflare.dev
    - notificationpolicies.kflare.dev
    - originrules.kflare.dev
    - pagesdomains.kflare.dev
    - r2customdomains.kflare.dev
    - ratelimitrules.kflare.dev
    - redirectrules.kflare.dev
    - transformrules.kflare.dev
    - wafcustomrules.kflare.dev
    - workercustomdomains.kflare.dev
    - workerroutes.kflare.dev
    - zonesettings.kflare.dev
    resources:
    - customresourcedefinitions
    verbs:
    - get
  - apiGroups:
    - ""
    resources:
    - secrets
    verbs:
    - create
    - delete
  - apiGroups:
    - ""
    resources:
    - secrets
    verbs:
    - get
    - list
    - watch
    - patch
  - apiGroups:
    - ""
    resources:
    - configmaps
    verbs:
    - get
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - namespaces
    verbs:
    - list
    - watch
  - apiGroups:
    - events.k8s.io
    resources:
    - events
    verbs:
    - create
    - list
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingresses
    verbs:
    - list
    - watch
    - patch
  - apiGroups:
    - kflare.dev
    resources:
    - accessapplications
    verbs:
    - create
    - delete
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingresses/status
    verbs:
    - patch
  - apiGroups:
    - networking.k8s.io
    resources:
    - ingressclasses
    verbs:
    - list
    - watch
  - apiGroups:
    - ""
    resources:
    - services
    verbs:
    - list
    - watch
  - apiGroups:
    - discovery.k8s.io
    resources:
    - endpointslices
    verbs:
    - list
    - watch
  - apiGroups:
    - gateway.networking.k8s.io
    resources:
    - gateways
    - grpcroutes
    - httproutes
    verbs:
    - list
    - watch
  - apiGroups:
    - externaldns.k8s.io
    resources:
    - dnsendpoints
    verbs:
    - list
    - watch
  - apiGroups:
    - apps
    resources:
    - deployments
    verbs:
    - get
    - list
    - watch
    - create
    - patch
    - delete
  - apiGroups:
    - policy
    resources:
    - poddisruptionbudgets
    verbs:
    - get
    - list
    - watch
    - create
    - patch
    - delete
  - apiGroups:
    - authentication.k8s.io
    resources:
    - tokenreviews
    verbs:
    - create
  - apiGroups:
    - authorization.k8s.io
    resources:
    - subjectaccessreviews
    verbs:
    - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kflare-metrics-reader
  labels:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/component: controller
rules:
  - {nonResourceURLs: [/metrics], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kflare-view
  labels:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/component: controller
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups:
    - kflare.dev
    resources:
    - cloudflareaccounts
    - accessidentityproviders
    - accessservicetokens
    - accessgroups
    - accesspolicies
    - d1databases
    - dnspublishers
    - emailroutingaddresses
    - hyperdrives
    - iplists
    - kvnamespaces
    - loadbalancermonitors
    - notificationwebhooks
    - queues
    - r2buckets
    - pagesprojects
    - tunnels
    - loadbalancerpools
    - tunnelconfigurations
    - tunnelhostnameroutes
    - turnstilewidgets
    - virtualnetworks
    - tunnelroutes
    - workerscripts
    - zones
    - accessapplications
    - apitokens
    - botmanagements
    - bulkredirectlists
    - bulkredirectrules
    - cacheresponserules
    - cacherules
    - compressionrules
    - configurationrules
    - customerrorrules
    - customhostnames
    - dnsrecords
    - emailroutings
    - emailroutingrules
    - healthchecks
    - loadbalancers
    - logfieldsrules
    - logpushjobs
    - managedrulesets
    - managedrulesetexceptions
    - managedtransforms
    - notificationpolicies
    - originrules
    - pagesdomains
    - r2customdomains
    - ratelimitrules
    - redirectrules
    - transformrules
    - wafcustomrules
    - workercustomdomains
    - workerroutes
    - zonesettings
    verbs:
    - get
    - list
    - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: kflare-edit
  labels:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/component: controller
rules:
  - apiGroups:
    - kflare.dev
    resources:
    - accessservicetokens
    - accessgroups
    - accesspolicies
    - d1databases
    - emailroutingaddresses
    - hyperdrives
    - iplists
    - kvnamespaces
    - queues
    - r2buckets
    - pagesprojects
    - tunnels
    - tunnelconfigurations
    - turnstilewidgets
    - workerscripts
    - zones
    - accessapplications
    - apitokens
    - botmanagements
    - bulkredirectlists
    - bulkredirectrules
    - cacheresponserules
    - cacherules
    - compressionrules
    - configurationrules
    - customerrorrules
    - customhostnames
    - dnsrecords
    - emailroutings
    - emailroutingrules
    - healthchecks
    - loadbalancers
    - logfieldsrules
    - managedrulesets
    - managedrulesetexceptions
    - managedtransforms
    - originrules
    - pagesdomains
    - r2customdomains
    - ratelimitrules
    - redirectrules
    - transformrules
    - wafcustomrules
    - workercustomdomains
    - workerroutes
    - zonesettings
    verbs:
    - get
    - list
    - watch
    - create
    - delete
    - deletecollection
    - patch
    - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: kflare-manager
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kflare-manager}
subjects:
  - {kind: ServiceAccount, name: "kflare", namespace: "kflare-system"}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: kflare-manager
  namespace: kflare-system
rules:
  - apiGroups:
    - ""
    resourceNames:
    - kflare-system
    resources:
    - namespaces
    verbs:
    - get
  - apiGroups:
    - coordination.k8s.io
    resources:
    - leases
    verbs:
    - create
  - apiGroups:
    - coordination.k8s.io
    resourceNames:
    - a634e97e.kflare.dev
    resources:
    - leases
    verbs:
    - get
    - patch
    - update
  - apiGroups:
    - coordination.k8s.io
    resourceNames:
    - cloudflare-tunnel-ingress-controller.strrl.dev
    resources:
    - leases
    verbs:
    - get
    - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: kflare-manager
  namespace: kflare-system
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: kflare-manager}
subjects:
  - {kind: ServiceAccount, name: "kflare", namespace: "kflare-system"}
---
apiVersion: v1
kind: Service
metadata:
  name: "kflare-metrics"
  namespace: "kflare-system"
  labels:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/component: controller
spec:
  selector:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/component: controller
  ports:
    - {name: metrics, port: 8080, targetPort: metrics, protocol: TCP}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: "kflare"
  namespace: "kflare-system"
  labels:
    app.kubernetes.io/name: "kflare"
    app.kubernetes.io/instance: "kflare"
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: "0.1.0"
    app.kubernetes.io/component: controller
spec:
  replicas: 1
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels:
      app.kubernetes.io/name: "kflare"
      app.kubernetes.io/instance: "kflare"
      app.kubernetes.io/component: controller
  template:
    metadata:
      labels:
        app.kubernetes.io/component: controller
        app.kubernetes.io/instance: kflare
        app.kubernetes.io/name: kflare
      annotations:
        checksum/config: 4b7990e2e392fddbe15a80acac5ee195de852674a2676e57744c7c71ce6b689d
    spec:
      serviceAccountName: "kflare"
      enableServiceLinks: false
      containers:
        - name: manager
          args: ["run"]
          ports:
            - {name: health, containerPort: 8081, protocol: TCP}
            - {name: metrics, containerPort: 8080, protocol: TCP}
          livenessProbe:
            httpGet: {path: /healthz, port: health}
            initialDelaySeconds: 10
            periodSeconds: 20
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /readyz, port: health}
            periodSeconds: 5
            timeoutSeconds: 5
          env:
          - name: CLOUDFLARED_DEPLOYMENT_CONFIG
            value: /etc/kflare/cloudflared/config.json
          - name: CLOUDFLARED_IMAGE_PULL_POLICY
            value: IfNotPresent
          - name: CLOUDFLARED_PROTOCOL
            value: auto
          - name: CLOUDFLARED_REPLICA_COUNT
            value: "2"
          - name: CLOUDFLARE_RATE_LIMIT
            value: "900"
          - name: CLUSTER_DOMAIN
            value: cluster.local
          - name: CONTROLLERS
            value: resources,ingress,connector,gateway
          - name: CONTROLLER_CLASS
            value: strrl.dev/cloudflare-tunnel-ingress-controller
          - name: CONTROLLER_DEPLOYMENT_NAME
            value: kflare
          - name: DEFAULT_DELETION_POLICY
            value: delete
          - name: DNS_COMMENT_TEMPLATE
            value: managed by kflare, tunnel [{{.TunnelName}}]
          - name: DRIFT_CHECK_INTERVAL
            value: 1h
          - name: HEALTH_PROBE_BIND_ADDRESS
            value: :8081
          - name: HOST_CHECK_INTERVAL
            value: 5m
          - name: HOST_OWNERSHIP
            value: routes
          - name: INGRESS_CLASS
            value: cloudflare-tunnel
          - name: LOG_FORMAT
            value: json
          - name: LOG_LEVEL
            value: info
          - name: MAX_CONCURRENT_RECONCILES
            value: "1"
          - name: METRICS_BIND_ADDRESS
            value: :8080
          - name: METRICS_SECURE
            value: "true"
          - name: NAMESPACE
            valueFrom:
              fieldRef:
                fieldPath: metadata.namespace
          - name: PROTECT_DATA
            value: "true"
          - name: RECONCILE_TIMEOUT
            value: 5m
          - name: RENAME_GRACE_PERIOD
            value: 30s
          - name: TOKEN_CHECK_INTERVAL
            value: 1h
          - name: TOKEN_EXPIRY_WARNING
            value: 336h
          image: localhost/kflare:0.1.0
          imagePullPolicy: IfNotPresent
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
          - mountPath: /etc/kflare/cloudflared
            name: cloudflared-config
            readOnly: true
      volumes:
        - name: cloudflared-config
          configMap: {name: "kflare-cloudflared-config"}
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: kflare-adoption
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      # An update of an Ingress's status can also change its annotations.
      - {apiGroups: [networking.k8s.io], apiVersions: ["*"], resources: [ingresses, ingresses/status], operations: [CREATE, UPDATE], scope: Namespaced}
      - {apiGroups: [gateway.networking.k8s.io], apiVersions: ["*"], resources: [gateways, httproutes], operations: [CREATE, UPDATE], scope: Namespaced}
  matchConditions:
    # Nothing else is evaluated for an object without these annotations.
    - name: adopts
      expression: |-
        has(object.metadata.annotations) && ["kflare.dev/adopt-external-dns","kflare.dev/adopt-hosts","kflare.dev/adopt-id","kflare.dev/adoption-policy","kflare.dev/take-from"].exists(key, key in object.metadata.annotations)
  variables:
    - name: keys
      expression: |-
        ["kflare.dev/adopt-external-dns","kflare.dev/adopt-hosts","kflare.dev/adopt-id","kflare.dev/adoption-policy","kflare.dev/take-from"].filter(key, key in object.metadata.annotations)
    # This and the next two variables have an entry for the new object and, in an update, one for the old.
    - name: versions
      expression: |-
        oldObject == null ? [dyn(object)] : [dyn(object), dyn(oldObject)]
    - name: annotations
      expression: |-
        variables.versions.map(version, version.metadata.?annotations.orValue({}))
    # An HTTPRoute with a wildcard or without hostnames gets hosts from the listeners of its parents.
    - name: hosts
      expression: |-
        variables.versions.map(version,
          version.?spec.?rules.orValue([]).filter(rule, has(rule.host)).map(rule, dyn(rule.host)) +
          version.?spec.?listeners.orValue([]).map(listener, dyn(listener.?hostname.orValue('*'))) +
          version.?spec.?hostnames.orValue([]) +
          (version.?spec.?hostnames.orValue([]).size() == 0 ? version.?spec.?parentRefs.orValue([]).map(parent, dyn([parent])) : []) +
          (version.?spec.?hostnames.orValue([]).exists(host, host.startsWith('*')) ? version.spec.?parentRefs.orValue([]) : []))
    - name: addedKeys
      expression: |-
        variables.keys.filter(key, oldObject == null || !(key in variables.annotations[1]) || !(key == 'kflare.dev/adopt-hosts'
          ? sets.contains(variables.annotations[1][key].findAll('[^, \n]+'), variables.annotations[0][key].findAll('[^, \n]+'))
          : variables.annotations[1][key] == variables.annotations[0][key]))
  validations:
    - expression: |-
        (variables.addedKeys.size() == 0 && variables.hosts[0].all(host, host in variables.hosts[1])) ||
        authorizer.group('kflare.dev').resource('dnsrecords').namespace(request.namespace).check('create').allowed()
      reason: Forbidden
      messageExpression: |-
        'annotation ' + (variables.addedKeys + variables.keys)[0] + ' lets kflare replace existing DNS records, so ' +
        (variables.addedKeys.size() > 0 ? 'setting it' : 'adding a host to this ' + request.kind.kind) +
        ' needs permission to create dnsrecords.kflare.dev in namespace ' + request.namespace +
        '; remove the annotation, or ask an administrator to apply this change'
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: kflare-operator
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], resources: [secrets], operations: [CREATE, UPDATE], scope: Namespaced}
      - {apiGroups: [apps], apiVersions: [v1], resources: [deployments], operations: [CREATE, UPDATE, DELETE], scope: Namespaced}
      - {apiGroups: [kflare.dev], apiVersions: ["*"], resources: [accessapplications], operations: [CREATE, UPDATE, DELETE], scope: Namespaced}
  matchConditions:
    - name: operator
      expression: |-
        request.userInfo.username == 'system:serviceaccount:kflare-system:kflare'
  variables:
    # The Pod that the values under `cloudflared` describe.
    - name: configured
      expression: |-
        dyn({"metadata": dyn({"annotations": dyn({})}), "spec": dyn({"automountServiceAccountToken": dyn(false), "containers": dyn([dyn({"command": dyn([dyn("cloudflared")]), "image": dyn("cloudflared"), "name": dyn("cloudflared"), "securityContext": dyn({"allowPrivilegeEscalation": dyn(false), "capabilities": dyn({"drop": dyn([dyn("ALL")])}), "readOnlyRootFilesystem": dyn(true)})})]), "securityContext": dyn({"runAsNonRoot": dyn(true), "runAsUser": dyn(65532), "seccompProfile": dyn({"type": dyn("RuntimeDefault")})})})})
    # The new object and the old one, as far as the request has them.
    - name: versions
      expression: |-
        (object == null ? [] : [dyn(object)]) + (oldObject == null ? [] : [dyn(oldObject)])
    - name: isSecret
      expression: request.resource.resource == 'secrets'
    - name: isDeployment
      expression: request.resource.resource == 'deployments'
    # For each version of an AccessApplication, whether kflare created it for the annotation kflare.dev/login.
    - name: forLogin
      expression: |-
        variables.versions.map(version, version.metadata.?labels[?'kflare.dev/created-for'].orValue('') == 'login')
    # No field manager owns a container that a mutating webhook has injected.
    - name: managedContainers
      expression: |-
        variables.versions[0].metadata.?managedFields.orValue([])
          .map(entry, entry.?fieldsV1[?'f:spec'][?'f:template'][?'f:spec'].orValue({}))
          .map(pod, pod[?'f:containers'].orValue({}).map(key, key) + pod[?'f:initContainers'].orValue({}).map(key, key))
          .filter(keys, keys.size() > 0)
    - name: templates
      expression: variables.versions.map(version, version.spec.template) + [variables.configured]
    # For each template, what it runs besides cloudflared.
    - name: programs
      expression: |-
        variables.templates.map(template, template.spec.containers + template.spec.?initContainers.orValue([]))
          .map(containers, containers.filter(container, container.name in ['cloudflared', 'controlled-cloudflared-connector'] ||
            variables.managedContainers.size() == 0 ||
            variables.managedContainers.exists(keys, 'k:{"name":"' + container.name + '"}' in keys)))
          .map(containers,
            containers.map(container, container.?image.orValue('').find('^([^@]*/)?[^/:@]*'))
              .filter(repository, !repository.matches('cloudflared[^/]*$')).map(repository, 'the image ' + repository) +
            containers.filter(container, container.?command[?0].orValue('') != 'cloudflared')
              .map(container, 'a command other than cloudflared in container ' + container.name))
    # For each template, the identities and the data that it gets.
    - name: access
      expression: |-
        variables.templates.map(template, template.spec).map(pod,
          [pod.?serviceAccountName.orValue('default')].filter(name, name != 'default').map(name, 'the ServiceAccount ' + name) +
          (pod.?automountServiceAccountToken.orValue(true) ? ['a ServiceAccount token'] : []) +
          pod.?volumes.orValue([]).map(volume, 'the volume ' + ([volume] + volume.?projected.?sources.orValue([])).map(source,
            source.filter(kind, kind != 'name').map(kind, ([kind] +
              ['name', 'secretName', 'claimName', 'driver', 'server', 'path', 'reference', 'audience']
                .filter(field, source[kind][?field].orValue('') != '').map(field, string(source[kind][field]))).join(' ')
            ).join(' ')).map(text, text == '' ? 'emptyDir' : text).join(' ')) +
          (pod.containers + pod.?initContainers.orValue([])).map(container, (
            container.?env.orValue([]).map(variable, string(variable.?valueFrom.?secretKeyRef.?name.orValue(''))) +
            container.?envFrom.orValue([]).map(source, string(source.?secretRef.?name.orValue('')))
          ).filter(name, !(name in ['', 'controlled-cloudflared-token', string(variables.versions[0].metadata.name)]))
            .map(name, 'the Secret ' + name).join('\n')).join('\n').split('\n').filter(text, text != ''))
    # For each template, where it exceeds the Pod Security Standard `restricted`.
    - name: privileges
      expression: |-
        variables.templates.map(template, [template.spec].map(pod,
          ['hostNetwork', 'hostPID', 'hostIPC'].filter(field, pod[?field].orValue(false)) +
          ['nodeName', 'resourceClaims'].filter(field, field in pod) +
          [pod.?priorityClassName.orValue('')].filter(name, name.startsWith('system-')).map(name, 'the PriorityClass ' + name) +
          pod.?securityContext.?sysctls.orValue([]).map(sysctl, 'the sysctl ' + sysctl.name) +
          template.?metadata.?annotations.orValue({})
            .filter(key, key.startsWith('container.apparmor.') && template.metadata.annotations[key] == 'unconfined')
            .map(key, 'no AppArmor profile') +
          (pod.containers + pod.?initContainers.orValue([])).map(container,
            [[container.?securityContext.orValue({}), pod.?securityContext.orValue({})]].map(contexts, (
              (container.?ports.orValue([]).exists(port, has(port.hostPort)) ? ['hostPort'] : []) +
              (contexts[0].?privileged.orValue(false) ? ['privileged'] : []) +
              (contexts[0].?allowPrivilegeEscalation.orValue(true) ? ['allowPrivilegeEscalation'] : []) +
              (contexts[0].?procMount.orValue('Default') != 'Default' ? ['procMount'] : []) +
              ('ALL' in contexts[0].?capabilities.?drop.orValue([]) ? [] : ['the default capabilities']) +
              contexts[0].?capabilities.?add.orValue([]).map(name, 'the capability ' + name) +
              (contexts[0].?runAsNonRoot.or(contexts[1].?runAsNonRoot).orValue(false) &&
                contexts[0].?runAsUser.or(contexts[1].?runAsUser).orValue(1) != 0 ? [] : ['the root user']) +
              (contexts[0].?seccompProfile.or(contexts[1].?seccompProfile).?type.orValue('Unconfined') == 'Unconfined' ? ['no seccomp profile'] : []) +
              (contexts.exists(context, context.?appArmorProfile.?type.orValue('') == 'Unconfined') ? ['no AppArmor profile'] : []) +
              (contexts.exists(context, context.?windowsOptions.?hostProcess.orValue(false)) ? ['hostProcess'] : []) +
              contexts.map(context, context.?seLinuxOptions.?type.orValue('')).filter(name, name != '').map(name, 'the SELinux type ' + name)
            ).join('\n'))[0]).join('\n').split('\n').filter(text, text != ''))[0])
    - name: added
      expression: |-
        [dyn(variables.programs), dyn(variables.access), dyn(variables.privileges)]
          .map(lists, lists[0].filter(text, !(text in lists[1]) && !(text in lists[lists.size() - 1])).join(', '))
          .filter(text, text != '').join(', ')
  validations:
    # kflare puts a finalizer on a token's Secret, which may have any type.
    - expression: |-
        !variables.isSecret || variables.versions[0].?type.orValue('Opaque') == 'Opaque' || (oldObject != null &&
          variables.versions[0].?data.orValue({}) == variables.versions[1].?data.orValue({}) &&
          object.metadata.?annotations.orValue({}) == oldObject.metadata.?annotations.orValue({}))
      reason: Forbidden
      message: kflare may write only Secrets of the type Opaque
    - expression: |-
        !variables.isDeployment || variables.versions.all(version,
          (version.metadata.name.endsWith('-cloudflared') && 'kflare.dev/tunnel' in version.metadata.?labels.orValue({})) ||
          (request.namespace == 'kflare-system' &&
            version.metadata.?labels[?'strrl.dev/cloudflare-tunnel-ingress-controller'].orValue('') == 'controlled-cloudflared-connector'))
      reason: Forbidden
      message: kflare may create, change and delete only the Deployments of its cloudflared
    - expression: |-
        !variables.isDeployment || object == null || variables.added == ''
      reason: Forbidden
      messageExpression: |-
        'kflare may not give cloudflared ' + variables.added + '; if that is intended, set it in the chart values under cloudflared'
    # On the applications of users, kflare sets only finalizers, its ID labels and annotations.
    - expression: |-
        request.resource.resource != 'accessapplications' || !(false in variables.forLogin) ||
        (request.operation == 'UPDATE' && !(true in variables.forLogin) && variables.versions[0].spec == variables.versions[1].spec)
      reason: Forbidden
      message: kflare may create, change and delete only AccessApplications with the label kflare.dev/created-for=login
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: kflare-adoption
spec:
  policyName: kflare-adoption
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: kflare
    app.kubernetes.io/name: kflare
    app.kubernetes.io/part-of: kflare
    app.kubernetes.io/version: 0.1.0
  name: kflare-operator
spec:
  policyName: kflare-operator
  validationActions: [Deny]
