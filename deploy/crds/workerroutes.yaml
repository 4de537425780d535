# Generated from kinds/worker_route.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/worker_route.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: workerroutes.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: WorkerRoute
    listKind: WorkerRouteList
    plural: workerroutes
    shortNames:
    - cfroute
    singular: workerroute
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.pattern
      name: Pattern
      type: string
    - jsonPath: .status.cloudflareMetadata.script
      name: Worker
      type: string
    - jsonPath: .status.cloudflareMetadata.routeID
      name: Route ID
      priority: 1
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: A WorkerRoute sends the requests that match a URL pattern to a Worker. It applies only to hostnames that have a proxied DNS record. `Ready` is true when the route exists and has the pattern and the Worker in the spec.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`WorkerRoute`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the WorkerRoute.
            properties:
              pattern:
                description: The URLs to match, such as `api.example.com/v1/*`. The host must be in the zone, and has no port. `*` is allowed at the start of the host and at the end of the path. With `http://` or `https://` in front, only that scheme matches.
                maxLength: 1024
                pattern: ^(https?://)?[^\s/:?#@][^\s/:?#@*]*(/\S*)?$
                type: string
                x-kubernetes-validations:
                - message: "pattern: must be a hostname and a path, without a port and with any scheme in lowercase, such as api.example.com/v1/*"
                  rule: self.matches("^(https?://)?[^\\s/:?#@][^\\s/:?#@*]*(/\\S*)?$")
                - message: "pattern: has a * inside its path; use * only at the start of the hostname and at the end of the path"
                  rule: "!self.matches('^(https?://)?[^/:]*/.*[*].')"
              workerName:
                description: Name of a Worker that is deployed outside kflare, for example by Wrangler. It must not be managed by a WorkerScript in another namespace.
                maxLength: 255
                pattern: ^[a-z0-9_][a-z0-9_-]*$
                type: string
                x-kubernetes-validations:
                - message: "workerName: must be the name of a Worker: lowercase letters, digits, _ and -"
                  rule: self.matches("^[a-z0-9_][a-z0-9_-]*$")
              workerScriptRef:
                description: Reference to the WorkerScript to run. Without it or `workerName`, no Worker runs for the pattern, even if a broader route matches.
                properties:
                  name:
                    description: Name of the WorkerScript.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - name
                type: object
              zoneRef:
                description: Reference to the Zone that the route belongs to.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                  namespace:
                    description: Namespace of the Zone, if it is not this resource's. The Zone's `allowedReferences` must allow this namespace and hostname.
                    maxLength: 63
                    minLength: 1
                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                    type: string
                    x-kubernetes-validations:
                    - message: "namespace: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                    - message: "namespace: must be a namespace name, such as dns"
                      rule: self.matches("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
                required:
                - name
                type: object
                x-kubernetes-validations:
                - message: "namespace: is immutable; delete and recreate the resource to add or remove it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: has(self.__namespace__) == has(oldSelf.__namespace__)
            required:
            - pattern
            - zoneRef
            type: object
            x-kubernetes-validations:
            - message: "workerName: cannot be combined with workerScriptRef; remove one of the two"
              rule: "!has(self.workerScriptRef) || !has(self.workerName)"
          status:
            default:
              observedGeneration: -1
            description: The observed state of the WorkerRoute.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it. By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare. If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The route as last seen in Cloudflare.
                properties:
                  routeID:
                    description: ID of the route.
                    type: string
                  script:
                    description: Name of the Worker that the route runs.
                    type: string
                  zoneID:
                    description: ID of the zone.
                    type: string
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare is in sync with the spec, and the `Stalled` condition while a failure needs your action.
                items:
                  properties:
                    lastTransitionTime:
                      description: The time of the last status change.
                      format: date-time
                      type: string
                    message:
                      description: A human-readable explanation.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: The generation that this condition describes.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: A CamelCase reason for the status.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: The condition status.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: "The condition type: `Ready` or `Stalled`."
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              observedGeneration:
                description: The generation that this status describes, or -1 until kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare uses it to tell drift from a spec change.
                type: string
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
