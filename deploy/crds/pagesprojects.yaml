# Generated from kinds/pages_project.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/pages_project.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: pagesprojects.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: PagesProject
    listKind: PagesProjectList
    plural: pagesprojects
    shortNames:
    - cfpages
    singular: pagesproject
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.cloudflareMetadata.subdomain
      name: Subdomain
      type: string
    - jsonPath: .spec.productionBranch
      name: Branch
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
        description: A PagesProject holds the build settings, variables and bindings of a site. Cloudflare builds it from Git, or you upload it with `wrangler pages deploy`. A setting that the spec omits keeps its value. `Ready` is true when the project has the settings in the spec, which apply from its next deployment.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`PagesProject`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the PagesProject.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the project belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which destroys all its deployments and secrets, and frees its pages.dev name for anyone. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              buildConfig:
                description: How Cloudflare builds the site from Git.
                properties:
                  buildCaching:
                    description: Keeps dependencies and build output between builds.
                    type: boolean
                  buildCommand:
                    description: The command, such as `npm run build`.
                    maxLength: 8192
                    type: string
                  destinationDir:
                    description: The directory to publish.
                    maxLength: 4096
                    type: string
                  rootDir:
                    description: The directory in which the command runs.
                    maxLength: 4096
                    type: string
                  webAnalyticsTag:
                    description: The site's tag in Web Analytics.
                    maxLength: 256
                    type: string
                  webAnalyticsToken:
                    description: The public token that pages send to Web Analytics.
                    maxLength: 256
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              name:
                description: Name of the project, unique in the account.
                maxLength: 58
                pattern: ^[a-z0-9]([a-z0-9-]*[a-z0-9])?$
                type: string
                x-kubernetes-validations:
                - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which destroys all its deployments and secrets, and frees its pages.dev name for anyone. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "name: must be lowercase letters, digits and -, starting and ending with a letter or digit"
                  rule: self.matches("^[a-z0-9]([a-z0-9-]*[a-z0-9])?$")
              preview:
                description: The configuration of preview deployments. It inherits nothing from `production`.
                properties:
                  alwaysUseLatestCompatibilityDate:
                    description: Uses the newest compatibility date for each deployment.
                    type: boolean
                  bindings:
                    description: The variables of builds and Functions, and the services that Functions can use. Each has a name and exactly one source. One that you remove from this list is removed from the project. One that was added outside kflare is kept.
                    items:
                      properties:
                        d1DatabaseID:
                          description: Binds the D1 database with this Cloudflare ID.
                          maxLength: 256
                          minLength: 1
                          type: string
                        d1DatabaseRef:
                          description: Binds a D1Database in the same namespace.
                          properties:
                            name:
                              description: Name of the D1Database.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        kvNamespaceID:
                          description: Binds the KV namespace with this Cloudflare ID.
                          maxLength: 256
                          minLength: 1
                          type: string
                        kvNamespaceRef:
                          description: Binds a KVNamespace in the same namespace.
                          properties:
                            name:
                              description: Name of the KVNamespace.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        name:
                          description: The name under which the code sees it.
                          maxLength: 256
                          pattern: ^[^/~]+$
                          type: string
                          x-kubernetes-validations:
                          - message: "name: must be a name without / and ~"
                            rule: self.matches("^[^/~]+$")
                        plainText:
                          description: A variable with this value.
                          maxLength: 65536
                          type: string
                        queueName:
                          description: Binds the queue with this name in Cloudflare.
                          maxLength: 256
                          minLength: 1
                          type: string
                        queueRef:
                          description: Binds a Queue in the same namespace.
                          properties:
                            name:
                              description: Name of the Queue.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        r2BucketName:
                          description: Binds the R2 bucket with this name in Cloudflare.
                          maxLength: 256
                          minLength: 1
                          type: string
                        r2BucketRef:
                          description: Binds an R2Bucket in the same namespace.
                          properties:
                            name:
                              description: Name of the R2Bucket.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        r2Jurisdiction:
                          description: The jurisdiction of the bucket in `r2BucketName`.
                          enum:
                          - default
                          - eu
                          - us
                          - fedramp
                          - fedramp-high
                          type: string
                        raw:
                          description: "Another binding, with the members that Cloudflare's API gives it, such as `{type: vectorize, index_name: docs}`. The types are `ai`, `analytics_engine`, `browser`, `durable_object_namespace`, `hyperdrive`, `mtls_certificate` and `vectorize`."
                          maxProperties: 16
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        secretKeyRef:
                          description: An encrypted variable, from a Secret in the same namespace. kflare sends it again when the value changes.
                          properties:
                            key:
                              description: The key that holds the value, which must be UTF-8 text.
                              maxLength: 253
                              minLength: 1
                              type: string
                            name:
                              description: Name of the Secret.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - key
                          - name
                          type: object
                        service:
                          description: Binds a Worker of the account.
                          properties:
                            entrypoint:
                              description: The exported class to call, instead of the default export.
                              maxLength: 256
                              minLength: 1
                              type: string
                            name:
                              description: Name of the Worker in Cloudflare.
                              maxLength: 255
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: "bindings: set exactly one of plainText, secretKeyRef, kvNamespaceRef, kvNamespaceID, r2BucketRef, r2BucketName, d1DatabaseRef, d1DatabaseID, queueRef, queueName, service and raw"
                        rule: "size(dyn(self)) == (has(self.r2Jurisdiction) ? 3 : 2)"
                      - message: "r2Jurisdiction: applies only to r2BucketName; remove it"
                        rule: "!has(self.r2Jurisdiction) || has(self.r2BucketName)"
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  buildImageMajorVersion:
                    description: The version of Cloudflare's build image. Cloudflare moves projects from 2 to 3 on 2027-02-23, and kflare would write an older version back.
                    format: int32
                    maximum: 100
                    minimum: 1
                    type: integer
                  compatibilityDate:
                    description: The version of the runtime's behaviour for Pages Functions, as YYYY-MM-DD.
                    maxLength: 10
                    pattern: ^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$
                    type: string
                    x-kubernetes-validations:
                    - message: "compatibilityDate: must be a date as YYYY-MM-DD, such as 2025-09-01"
                      rule: self.matches("^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$")
                  compatibilityFlags:
                    description: Flags that turn single runtime features on or off, such as `nodejs_compat`.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  cpuLimitMs:
                    description: The CPU time of one request in milliseconds, on a paid plan.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  failOpen:
                    description: Serves the static files without running Functions once the daily request limit is reached. It must be the same for production and preview.
                    type: boolean
                  placementMode:
                    description: "`smart` runs Functions near the services that they call."
                    maxLength: 64
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              production:
                description: The configuration of production deployments.
                properties:
                  alwaysUseLatestCompatibilityDate:
                    description: Uses the newest compatibility date for each deployment.
                    type: boolean
                  bindings:
                    description: The variables of builds and Functions, and the services that Functions can use. Each has a name and exactly one source. One that you remove from this list is removed from the project. One that was added outside kflare is kept.
                    items:
                      properties:
                        d1DatabaseID:
                          description: Binds the D1 database with this Cloudflare ID.
                          maxLength: 256
                          minLength: 1
                          type: string
                        d1DatabaseRef:
                          description: Binds a D1Database in the same namespace.
                          properties:
                            name:
                              description: Name of the D1Database.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        kvNamespaceID:
                          description: Binds the KV namespace with this Cloudflare ID.
                          maxLength: 256
                          minLength: 1
                          type: string
                        kvNamespaceRef:
                          description: Binds a KVNamespace in the same namespace.
                          properties:
                            name:
                              description: Name of the KVNamespace.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        name:
                          description: The name under which the code sees it.
                          maxLength: 256
                          pattern: ^[^/~]+$
                          type: string
                          x-kubernetes-validations:
                          - message: "name: must be a name without / and ~"
                            rule: self.matches("^[^/~]+$")
                        plainText:
                          description: A variable with this value.
                          maxLength: 65536
                          type: string
                        queueName:
                          description: Binds the queue with this name in Cloudflare.
                          maxLength: 256
                          minLength: 1
                          type: string
                        queueRef:
                          description: Binds a Queue in the same namespace.
                          properties:
                            name:
                              description: Name of the Queue.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        r2BucketName:
                          description: Binds the R2 bucket with this name in Cloudflare.
                          maxLength: 256
                          minLength: 1
                          type: string
                        r2BucketRef:
                          description: Binds an R2Bucket in the same namespace.
                          properties:
                            name:
                              description: Name of the R2Bucket.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                        r2Jurisdiction:
                          description: The jurisdiction of the bucket in `r2BucketName`.
                          enum:
                          - default
                          - eu
                          - us
                          - fedramp
                          - fedramp-high
                          type: string
                        raw:
                          description: "Another binding, with the members that Cloudflare's API gives it, such as `{type: vectorize, index_name: docs}`. The types are `ai`, `analytics_engine`, `browser`, `durable_object_namespace`, `hyperdrive`, `mtls_certificate` and `vectorize`."
                          maxProperties: 16
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        secretKeyRef:
                          description: An encrypted variable, from a Secret in the same namespace. kflare sends it again when the value changes.
                          properties:
                            key:
                              description: The key that holds the value, which must be UTF-8 text.
                              maxLength: 253
                              minLength: 1
                              type: string
                            name:
                              description: Name of the Secret.
                              maxLength: 253
                              minLength: 1
                              type: string
                          required:
                          - key
                          - name
                          type: object
                        service:
                          description: Binds a Worker of the account.
                          properties:
                            entrypoint:
                              description: The exported class to call, instead of the default export.
                              maxLength: 256
                              minLength: 1
                              type: string
                            name:
                              description: Name of the Worker in Cloudflare.
                              maxLength: 255
                              minLength: 1
                              type: string
                          required:
                          - name
                          type: object
                      required:
                      - name
                      type: object
                      x-kubernetes-validations:
                      - message: "bindings: set exactly one of plainText, secretKeyRef, kvNamespaceRef, kvNamespaceID, r2BucketRef, r2BucketName, d1DatabaseRef, d1DatabaseID, queueRef, queueName, service and raw"
                        rule: "size(dyn(self)) == (has(self.r2Jurisdiction) ? 3 : 2)"
                      - message: "r2Jurisdiction: applies only to r2BucketName; remove it"
                        rule: "!has(self.r2Jurisdiction) || has(self.r2BucketName)"
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  buildImageMajorVersion:
                    description: The version of Cloudflare's build image. Cloudflare moves projects from 2 to 3 on 2027-02-23, and kflare would write an older version back.
                    format: int32
                    maximum: 100
                    minimum: 1
                    type: integer
                  compatibilityDate:
                    description: The version of the runtime's behaviour for Pages Functions, as YYYY-MM-DD.
                    maxLength: 10
                    pattern: ^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$
                    type: string
                    x-kubernetes-validations:
                    - message: "compatibilityDate: must be a date as YYYY-MM-DD, such as 2025-09-01"
                      rule: self.matches("^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$")
                  compatibilityFlags:
                    description: Flags that turn single runtime features on or off, such as `nodejs_compat`.
                    items:
                      maxLength: 256
                      minLength: 1
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  cpuLimitMs:
                    description: The CPU time of one request in milliseconds, on a paid plan.
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  failOpen:
                    description: Serves the static files without running Functions once the daily request limit is reached. It must be the same for production and preview.
                    type: boolean
                  placementMode:
                    description: "`smart` runs Functions near the services that they call."
                    maxLength: 64
                    type: string
                type: object
                x-kubernetes-preserve-unknown-fields: true
              productionBranch:
                description: The branch whose deployments go to production, such as `main`. All others are previews.
                maxLength: 255
                minLength: 1
                type: string
              source:
                description: The Git repository to build. Connect its account in the dashboard first. A project that was created without a source cannot get one.
                properties:
                  owner:
                    description: The repository's user or organization.
                    maxLength: 255
                    minLength: 1
                    type: string
                  pathExcludes:
                    description: The paths whose changes start no build.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  pathIncludes:
                    description: The paths whose changes start a build. They may contain `*`.
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  prCommentsEnabled:
                    description: Comments on pull requests.
                    type: boolean
                  previewBranchExcludes:
                    description: "With `custom`: the branches to skip."
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  previewBranchIncludes:
                    description: "With `custom`: the branches to deploy. They may contain `*`."
                    items:
                      maxLength: 1024
                      type: string
                    maxItems: 1000
                    type: array
                    x-kubernetes-list-type: atomic
                  previewDeploymentSetting:
                    description: The other branches that are deployed.
                    enum:
                    - all
                    - none
                    - custom
                    type: string
                  productionDeploymentsEnabled:
                    description: Deploys each commit to the production branch.
                    type: boolean
                  repoName:
                    description: Name of the repository.
                    maxLength: 255
                    minLength: 1
                    type: string
                  type:
                    description: The Git provider.
                    enum:
                    - github
                    - gitlab
                    type: string
                required:
                - owner
                - repoName
                - type
                type: object
                x-kubernetes-preserve-unknown-fields: true
            required:
            - accountRef
            - name
            - productionBranch
            type: object
            x-kubernetes-preserve-unknown-fields: true
            x-kubernetes-validations:
            - message: "preview: Cloudflare needs the same failOpen as in production; set it in both or in neither"
              rule: "(has(self.production) && has(self.production.failOpen)) ? (has(self.preview) && has(self.preview.failOpen) && self.preview.failOpen == self.production.failOpen) : !(has(self.preview) && has(self.preview.failOpen))"
          status:
            default:
              observedGeneration: -1
            description: The observed state of the PagesProject.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it. By default, deleting this resource keeps an adopted object.
                type: string
              appliedEntries:
                description: The variables and bindings that kflare manages. It removes no others.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare. If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              appliedReferences:
                description: The resources that the project binds, as `Kind/name`. Their deletion waits until an update without them succeeds.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              appliedSecrets:
                additionalProperties:
                  type: string
                description: A hash of each secret that kflare last sent, keyed with the Secret's UID.
                type: object
              cloudflareMetadata:
                description: The project as last seen in Cloudflare.
                properties:
                  projectName:
                    description: Name of the project.
                    type: string
                  subdomain:
                    description: The project's `pages.dev` hostname, and the target of its domains' CNAME records. It has a suffix if another account uses the name.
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
