# Generated from kinds/worker_script.toml (sha256 3a1704daef870aeb0a0718cfd11b1957589558c241b18643ad23ed6135cf3af1) by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/worker_script.toml (sha256 3a1704daef870aeb0a0718cfd11b1957589558c241b18643ad23ed6135cf3af1) by kindgen, do not edit.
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
      priority: 1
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
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which also deletes its routes and any secrets that were set outside kflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              bindings:
                description: The values and services that the code can use. Each has a name and exactly one source. An upload removes every other binding, except secrets and static assets that were added outside kflare.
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
                    json:
                      description: Binds a JSON object.
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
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
                      maxLength: 256
                      pattern: "^[A-Za-z_$][A-Za-z0-9_$]*$"
                      type: string
                      x-kubernetes-validations:
                      - message: "name: must be a JavaScript identifier, such as API_KEY"
                        rule: self.matches("^[A-Za-z_$][A-Za-z0-9_$]*$")
                    plainText:
                      description: Binds a string.
                      minLength: 1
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
                          maxLength: 63
                          minLength: 1
                          type: string
                      required:
                      - name
                      type: object
                  required:
                  - name
                  type: object
                  x-kubernetes-validations:
                  - message: "bindings: set exactly one of plainText, json, secretKeyRef, kvNamespaceRef, kvNamespaceID, r2BucketRef, r2BucketName, d1DatabaseRef, d1DatabaseID, queueRef, queueName and service"
                    rule: "(has(self.plainText) ? 1 : 0) + (has(self.json) ? 1 : 0) + (has(self.secretKeyRef) ? 1 : 0) + (has(self.kvNamespaceRef) ? 1 : 0) + (has(self.kvNamespaceID) ? 1 : 0) + (has(self.r2BucketRef) ? 1 : 0) + (has(self.r2BucketName) ? 1 : 0) + (has(self.d1DatabaseRef) ? 1 : 0) + (has(self.d1DatabaseID) ? 1 : 0) + (has(self.queueRef) ? 1 : 0) + (has(self.queueName) ? 1 : 0) + (has(self.service) ? 1 : 0) == 1"
                  - message: "r2Jurisdiction: applies only to r2BucketName; remove it"
                    rule: "!has(self.r2Jurisdiction) || has(self.r2BucketName)"
                maxItems: 64
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              compatibilityDate:
                description: The version of the Workers runtime's behaviour, as YYYY-MM-DD. If unset, Cloudflare uses the oldest.
                maxLength: 10
                pattern: "^[0-9]{4}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])$"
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
                maxItems: 64
                type: array
                x-kubernetes-list-type: atomic
              crons:
                description: Cron triggers in UTC, such as `*/5 * * * *`. They call the Worker's `scheduled` handler. An empty list removes all triggers.
                items:
                  maxLength: 256
                  pattern: "^\\S+( \\S+){4}$"
                  type: string
                  x-kubernetes-validations:
                  - message: "crons: must be five fields separated by single spaces, such as 0 0 * * *"
                    rule: self.matches("^\\S+( \\S+){4}$")
                maxItems: 250
                type: array
                x-kubernetes-list-type: set
              format:
                default: module
                description: "`module` for code with `export default`, or `serviceWorker` for code with `addEventListener`."
                enum:
                - module
                - serviceWorker
                type: string
              modules:
                description: Further modules that the code imports, from the `data` or `binaryData` of the same ConfigMap.
                items:
                  properties:
                    key:
                      description: The ConfigMap key that holds the module.
                      maxLength: 253
                      pattern: "^[-._a-zA-Z0-9]+$"
                      type: string
                    name:
                      description: The path under which the module is imported, such as `lib/math.js`. Defaults to the key.
                      maxLength: 253
                      pattern: "^[-._a-zA-Z0-9@]+(/[-._a-zA-Z0-9@]+)*$"
                      type: string
                    type:
                      description: "Defaults by extension: `esm` for `.js` and `.mjs`, `commonjs` for `.cjs`, `wasm` for `.wasm`, `data` for `.bin`, and otherwise `text`."
                      enum:
                      - esm
                      - commonjs
                      - wasm
                      - text
                      - data
                      type: string
                  required:
                  - key
                  type: object
                maxItems: 256
                type: array
                x-kubernetes-list-map-keys:
                - key
                x-kubernetes-list-type: map
              name:
                description: "Name of the Worker, unique in the account: lowercase letters, digits, `_` and `-`."
                maxLength: 63
                pattern: "^[a-z0-9]([a-z0-9_-]{0,61}[a-z0-9])?$"
                type: string
                x-kubernetes-validations:
                - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which also deletes its routes and any secrets that were set outside kflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "name: must be lowercase letters, digits, _ and -, starting and ending with a letter or digit"
                  rule: self.matches("^[a-z0-9]([a-z0-9_-]{0,61}[a-z0-9])?$")
              observability:
                description: Settings of Workers Logs. If unset, kflare keeps the settings that the Worker has.
                properties:
                  enabled:
                    description: Whether Cloudflare stores the Worker's logs.
                    type: boolean
                  samplingPercent:
                    description: The percentage of requests that are logged. Defaults to 100.
                    format: int32
                    maximum: 100
                    minimum: 0
                    type: integer
                required:
                - enabled
                type: object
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
            required:
            - accountRef
            - name
            type: object
            x-kubernetes-validations:
            - message: "script: set exactly one of script and scriptConfigMapRef"
              rule: has(self.script) != has(self.scriptConfigMapRef)
            - message: "modules: are read from the script's ConfigMap; set scriptConfigMapRef and use the format module"
              rule: "!has(self.modules) || size(self.modules) == 0 || (has(self.scriptConfigMapRef) && self.format == 'module')"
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
                      pattern: "^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$"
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
                      pattern: "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$"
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
