# Generated from kinds/worker_script.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/worker_script.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: workerscripts.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: WorkerScript
    listKind: WorkerScriptList
    plural: workerscripts
    shortNames:
    - cfworker
    singular: workerscript
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.name
      name: Script
      type: string
    - jsonPath: .status.cloudflareMetadata.modifiedOn
      name: Modified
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
        description: A WorkerScript uploads a Worker from inline code or from a ConfigMap, and binds it to values, Secrets and storage. Use a WorkerRoute to send requests to it. `Ready` is true when the deployed Worker is the one that kflare last uploaded from the current spec, ConfigMap and Secrets.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`WorkerScript`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the WorkerScript.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the Worker belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which also deletes its routes, its custom domains, its Durable Objects and any secrets that were set outside kflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              bindings:
                description: The values and services that the code can use. Each has a name and exactly one source. A binding that you remove from this list is removed from the Worker. One that was added outside kflare is kept.
                items:
                  properties:
                    d1DatabaseID:
                      description: Binds the D1 database with this Cloudflare ID.
                      maxLength: 256
                      minLength: 1
                      type: string
                    d1DatabaseRef:
                      description: Binds the D1Database with this name in the same namespace.
                      properties:
                        name:
                          description: Name of the D1Database.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    durableObject:
                      description: Binds a Durable Object class. A class of this Worker is created by `migrations`.
                      properties:
                        className:
                          description: Name of the exported class.
                          maxLength: 4096
                          minLength: 1
                          type: string
                        scriptName:
                          description: The Worker that has the class, if it is another one. Another namespace must not manage it.
                          maxLength: 255
                          minLength: 1
                          type: string
                      required:
                      - className
                      type: object
                    hyperdriveRef:
                      description: Binds the Hyperdrive with this name in the same namespace.
                      properties:
                        name:
                          description: Name of the Hyperdrive.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    json:
                      description: Binds a JSON value of any type. For one that is or contains `null`, which `kubectl apply` removes, use `jsonText`.
                      x-kubernetes-preserve-unknown-fields: true
                    jsonText:
                      description: Binds the JSON value that this text encodes.
                      maxLength: 1048576
                      type: string
                    kvNamespaceID:
                      description: Binds the KV namespace with this Cloudflare ID.
                      maxLength: 256
                      minLength: 1
                      type: string
                    kvNamespaceRef:
                      description: Binds the KVNamespace with this name in the same namespace.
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
                      description: The name under which the code sees the binding, such as `env.NAME`.
                      maxLength: 4096
                      minLength: 1
                      type: string
                    plainText:
                      description: Binds a string, which may be empty.
                      type: string
                    queueName:
                      description: Binds the queue with this name in Cloudflare, to send messages to it.
                      maxLength: 256
                      minLength: 1
                      type: string
                    queueRef:
                      description: Binds the Queue with this name in the same namespace.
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
                      description: Binds the R2Bucket with this name in the same namespace.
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
                      description: "Any other binding, as Cloudflare's API writes it, such as `{type: vectorize, index_name: docs}`. It must not contain a secret. For the type `secret_key`, add a `secretKeyRef` with the key in base64."
                      maxProperties: 256
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                    secretKeyRef:
                      description: Binds a value from a Secret in the same namespace. kflare uploads the Worker again when the value changes.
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
                      description: Binds another Worker of the account.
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
                  - message: "bindings: set exactly one of plainText, json, secretKeyRef, kvNamespaceRef, kvNamespaceID, r2BucketRef, r2BucketName, d1DatabaseRef, d1DatabaseID, hyperdriveRef, queueRef, queueName, service, durableObject, raw and jsonText, which can hold null"
                    rule: "size(dyn(self)) == 2 + (has(self.r2Jurisdiction) ? 1 : 0) + (has(self.raw) && has(self.secretKeyRef) ? 1 : 0)"
                  - message: "r2Jurisdiction: applies only to r2BucketName; remove it"
                    rule: "!has(self.r2Jurisdiction) || has(self.r2BucketName)"
                maxItems: 10000
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              compatibilityDate:
                description: The version of the Workers runtime's behaviour, as YYYY-MM-DD. A new Worker without one gets the oldest.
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
              crons:
                description: "Cron triggers in UTC, such as `*/5 * * * *`. They call the Worker's `scheduled` handler. If this has never been set, kflare leaves the triggers alone. Write weekdays as names, such as `MON-FRI`: unlike in a CronJob, 1 is Sunday, 7 is Saturday, and 0 is refused."
                items:
                  maxLength: 1024
                  pattern: ^ *\S+( +\S+){4} *$
                  type: string
                  x-kubernetes-validations:
                  - message: "crons: must be five fields separated by spaces, such as 0 0 * * *"
                    rule: self.matches("^ *\\S+( +\\S+){4} *$")
                maxItems: 1000
                type: array
                x-kubernetes-list-type: set
              format:
                default: module
                description: "`module` for code with `export default`, `serviceWorker` for code with `addEventListener`, or `assets` for an adopted Worker that has static assets and no code."
                enum:
                - module
                - serviceWorker
                - assets
                type: string
              logpush:
                description: Whether the account's Logpush jobs receive the Worker's trace events. If unset, the Worker keeps its setting.
                type: boolean
              mainModule:
                description: The path of the main module, which ends in `.py` for Python. Defaults to its key if there are `modules`, and otherwise to `worker.js`.
                maxLength: 4096
                minLength: 1
                type: string
              migrations:
                description: Durable Object migrations, oldest first, as in Wrangler's configuration. An upload applies those after the Worker's current tag, which must be in the list. If unset, the Worker keeps its classes.
                items:
                  properties:
                    deletedClasses:
                      description: The classes to delete. **This destroys the data of all their objects.**
                      items:
                        maxLength: 4096
                        minLength: 1
                        type: string
                      maxItems: 1000
                      type: array
                      x-kubernetes-list-type: atomic
                    newClasses:
                      description: The classes to create with key-value storage.
                      items:
                        maxLength: 4096
                        minLength: 1
                        type: string
                      maxItems: 1000
                      type: array
                      x-kubernetes-list-type: atomic
                    newSqliteClasses:
                      description: The classes to create with SQLite storage.
                      items:
                        maxLength: 4096
                        minLength: 1
                        type: string
                      maxItems: 1000
                      type: array
                      x-kubernetes-list-type: atomic
                    renamedClasses:
                      description: The classes to rename, which keep their data.
                      items:
                        properties:
                          from:
                            description: The old name.
                            maxLength: 4096
                            minLength: 1
                            type: string
                          to:
                            description: The new name.
                            maxLength: 4096
                            minLength: 1
                            type: string
                        required:
                        - from
                        - to
                        type: object
                      maxItems: 1000
                      type: array
                      x-kubernetes-list-type: atomic
                    tag:
                      description: A unique name for the migration, such as `v1`.
                      maxLength: 4096
                      minLength: 1
                      type: string
                    transferredClasses:
                      description: The classes to take from other Workers, with their data.
                      items:
                        properties:
                          from:
                            description: The name of the class there.
                            maxLength: 4096
                            minLength: 1
                            type: string
                          fromScript:
                            description: The other Worker. No other namespace may manage it.
                            maxLength: 255
                            pattern: ^[a-z0-9_][a-z0-9_-]*$
                            type: string
                          to:
                            description: Its name in this Worker.
                            maxLength: 4096
                            minLength: 1
                            type: string
                        required:
                        - from
                        - fromScript
                        - to
                        type: object
                      maxItems: 1000
                      type: array
                      x-kubernetes-list-type: atomic
                  required:
                  - tag
                  type: object
                maxItems: 1000
                type: array
                x-kubernetes-list-type: atomic
              modules:
                description: Further modules that the code imports, from the `data` or `binaryData` of the same ConfigMap.
                items:
                  properties:
                    key:
                      description: The ConfigMap key that holds the module.
                      maxLength: 253
                      pattern: ^[-._a-zA-Z0-9]+$
                      type: string
                    name:
                      description: The path under which the module is imported, such as `lib/math.js`. Defaults to the key.
                      maxLength: 4096
                      minLength: 1
                      type: string
                    type:
                      description: "Defaults by extension: `esm` for `.js` and `.mjs`, `commonjs` for `.cjs`, `wasm` for `.wasm`, `data` for `.bin`, and otherwise `text`."
                      enum:
                      - esm
                      - commonjs
                      - wasm
                      - text
                      - data
                      - sourceMap
                      - python
                      - pythonRequirement
                      type: string
                  required:
                  - key
                  type: object
                maxItems: 10000
                type: array
                x-kubernetes-list-map-keys:
                - key
                x-kubernetes-list-type: map
              name:
                description: "Name of the Worker, unique in the account: lowercase letters, digits, `_` and `-`."
                maxLength: 255
                pattern: ^[a-z0-9_][a-z0-9_-]*$
                type: string
                x-kubernetes-validations:
                - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which also deletes its routes, its custom domains, its Durable Objects and any secrets that were set outside kflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "name: must be lowercase letters, digits, _ and -, not starting with -"
                  rule: self.matches("^[a-z0-9_][a-z0-9_-]*$")
              observability:
                description: Settings of Workers Logs. The Worker keeps those that are not set here, such as its traces.
                properties:
                  enabled:
                    description: Whether Cloudflare stores the Worker's logs.
                    type: boolean
                  logs:
                    description: Settings for logs alone, which take precedence. One that is unset or removed keeps its value.
                    properties:
                      destinations:
                        description: The names of the account's destinations that receive the logs.
                        items:
                          maxLength: 256
                          minLength: 1
                          type: string
                        maxItems: 100
                        type: array
                        x-kubernetes-list-type: atomic
                      enabled:
                        description: Whether logs are collected. A new Worker follows `observability.enabled`.
                        type: boolean
                      headSamplingRate:
                        description: The share of requests that are logged, where 1 is all.
                        maximum: 1
                        minimum: 0
                        type: number
                      invocationLogs:
                        description: Whether each invocation is logged, besides what the code logs. On for a new Worker.
                        type: boolean
                      persist:
                        description: Whether Cloudflare stores the logs, besides sending them to `destinations`. On for a new Worker.
                        type: boolean
                    type: object
                  samplingPercent:
                    description: The percentage of requests that are logged. A new Worker logs all.
                    format: int32
                    maximum: 100
                    minimum: 0
                    type: integer
                required:
                - enabled
                type: object
              previewsEnabled:
                description: "Whether each version of the Worker is public at a preview URL on `workers.dev`. Removing the field closes these URLs, and so does `workersDev: false` while it is unset. Otherwise kflare leaves them alone."
                type: boolean
              queueConsumers:
                description: All queues whose messages go to the Worker's `queue` handler. If this has never been set, kflare leaves the Worker's consumers alone. A setting that an entry omits keeps its value.
                items:
                  properties:
                    batchSize:
                      description: The most messages in one batch.
                      format: int32
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                    deadLetterQueue:
                      description: The same by its name in Cloudflare. If it is empty, such messages are discarded.
                      maxLength: 256
                      type: string
                    deadLetterQueueRef:
                      description: The Queue for messages that keep failing.
                      properties:
                        name:
                          description: Name of the Queue.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    maxConcurrency:
                      description: The most concurrent invocations. With 0, Cloudflare chooses.
                      format: int32
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                    maxRetries:
                      description: How often a failed message is retried.
                      format: int32
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                    maxWaitTimeMs:
                      description: The milliseconds to wait for a batch to fill.
                      format: int32
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                    queueRef:
                      description: The Queue in the same namespace.
                      properties:
                        name:
                          description: Name of the Queue.
                          maxLength: 253
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                    retryDelay:
                      description: The seconds before a retry.
                      format: int32
                      maximum: 2147483647
                      minimum: 0
                      type: integer
                  required:
                  - queueRef
                  type: object
                  x-kubernetes-validations:
                  - message: "deadLetterQueue: set only one of deadLetterQueue and deadLetterQueueRef"
                    rule: "!has(self.deadLetterQueueRef) || !has(self.deadLetterQueue)"
                maxItems: 10000
                type: array
                x-kubernetes-list-type: atomic
              script:
                description: The Worker's JavaScript code. kflare does not bundle or compile it.
                minLength: 1
                type: string
              scriptConfigMapRef:
                description: A ConfigMap in the same namespace that holds the code. kflare uploads the Worker again when the code changes.
                properties:
                  key:
                    description: The key that holds the code, or the main module if there are several.
                    maxLength: 253
                    minLength: 1
                    type: string
                  name:
                    description: Name of the ConfigMap.
                    maxLength: 253
                    minLength: 1
                    type: string
                required:
                - key
                - name
                type: object
              workersDev:
                description: Whether the Worker is public at its `workers.dev` address. Removing the field closes the address. If it has never been set, kflare leaves that alone.
                type: boolean
            required:
            - accountRef
            - name
            type: object
            x-kubernetes-validations:
            - message: "script: set exactly one of script and scriptConfigMapRef"
              rule: self.format == 'assets' || has(self.script) != has(self.scriptConfigMapRef)
            - message: "format: assets is for a Worker without code; remove it, which keeps the static assets"
              rule: self.format != 'assets' || !(has(self.script) || has(self.scriptConfigMapRef))
            - message: "modules: are read from the script's ConfigMap; set scriptConfigMapRef and use the format module"
              rule: "!has(self.modules) || size(self.modules) == 0 || (has(self.scriptConfigMapRef) && (self.format == 'module' || self.modules.all(m, has(m.type) && m.type in ['sourceMap', 'wasm', 'text', 'data'])))"
          status:
            default:
              observedGeneration: -1
            description: The observed state of the WorkerScript.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it. By default, deleting this resource keeps an adopted object.
                type: string
              appliedCode:
                description: A short hash and the size of the code that kflare last uploaded.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare. If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              appliedHash:
                description: A hash of everything that kflare last uploaded.
                type: string
              appliedReferences:
                description: The resources that the last upload binds, as `Kind/name`. Their deletion waits until an upload without them succeeds.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              appliedSecrets:
                additionalProperties:
                  type: string
                description: The secret bindings that kflare last uploaded, each with a hash of its value that is keyed with the Secret's UID.
                type: object
              cloudflareMetadata:
                description: The Worker as last seen in Cloudflare.
                properties:
                  createdOn:
                    description: The time at which the Worker was created.
                    type: string
                  etag:
                    description: Cloudflare's hash of the code.
                    type: string
                  modifiedOn:
                    description: The time of kflare's last upload. A later time in Cloudflare is drift.
                    type: string
                  scriptName:
                    description: Name of the Worker.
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
