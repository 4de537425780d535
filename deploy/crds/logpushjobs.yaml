# Generated from kinds/logpush_job.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/logpush_job.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: logpushjobs.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: LogpushJob
    listKind: LogpushJobList
    plural: logpushjobs
    shortNames:
    - cflogpush
    singular: logpushjob
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.dataset
      name: Dataset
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
        description: A LogpushJob sends the logs (docs/logpush.md) of a zone or the account to a destination. Cloudflare bills it by volume. `Ready` is true when the job matches the spec and Cloudflare reports no failed delivery.
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`LogpushJob`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the LogpushJob.
            properties:
              accountRef:
                description: Reference to the CloudflareAccount that the object belongs to.
                properties:
                  name:
                    description: Name of the CloudflareAccount.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which leaves a gap in the logs. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
              dataset:
                description: The logs to send, as Cloudflare's API names them.
                maxLength: 128
                pattern: ^[a-z0-9_]+$
                type: string
                x-kubernetes-validations:
                - message: "dataset: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which leaves a gap in the logs. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
                - message: "dataset: must be a dataset in lowercase, such as http_requests"
                  rule: self.matches("^[a-z0-9_]+$")
              destinationSecretRef:
                description: The destination with its keys, such as `r2://logs/{DATE}?account-id=...`, from a Secret in the resource's namespace.
                properties:
                  key:
                    description: Key in the Secret.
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
              enabled:
                default: true
                description: Whether logs are sent. Cloudflare does not keep them meanwhile.
                type: boolean
              filter:
                description: Selects the events, as JSON text in Cloudflare's format.
                maxLength: 16384
                minLength: 1
                type: string
              kind:
                description: "`edge` sends logs straight from each data center. It needs an Enterprise plan."
                enum:
                - edge
                type: string
                x-kubernetes-validations:
                - message: "kind: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which leaves a gap in the logs. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                  rule: self == oldSelf
              maxUploadBytes:
                description: The largest batch, in bytes before compression.
                format: int32
                maximum: 1000000000
                minimum: 5000000
                type: integer
              maxUploadIntervalSeconds:
                description: The longest time between batches.
                format: int32
                maximum: 300
                minimum: 30
                type: integer
              maxUploadRecords:
                description: The most records in a batch.
                format: int32
                maximum: 1000000
                minimum: 1000
                type: integer
              name:
                default: ""
                description: Name of the job in Cloudflare. Together with `dataset`, it identifies the job.
                maxLength: 512
                pattern: ^[A-Za-z0-9._-]*$
                type: string
                x-kubernetes-validations:
                - message: "name: must be letters, digits, dots, - and _"
                  rule: self.matches("^[A-Za-z0-9._-]*$")
              outputOptions:
                description: The fields and format of the logs. A new job needs `fieldNames`.
                properties:
                  batchPrefix:
                    description: Text before each batch.
                    maxLength: 8192
                    type: string
                  batchSuffix:
                    description: Text after each batch.
                    maxLength: 8192
                    type: string
                  escapeLog4Shell:
                    description: Replaces `${` with `x{`, against CVE-2021-44228.
                    type: boolean
                  fieldDelimiter:
                    description: Text between fields.
                    maxLength: 8192
                    type: string
                  fieldNames:
                    description: The fields of each record.
                    items:
                      maxLength: 128
                      type: string
                    maxItems: 512
                    type: array
                    x-kubernetes-list-type: atomic
                  mergeSubrequests:
                    description: Merges the subrequests of Workers into their request.
                    type: boolean
                  outputType:
                    description: The format. The default is `ndjson`.
                    enum:
                    - ndjson
                    - csv
                    type: string
                  recordDelimiter:
                    description: Text between records.
                    maxLength: 8192
                    type: string
                  recordPrefix:
                    description: Text before each record.
                    maxLength: 8192
                    type: string
                  recordSuffix:
                    description: Text after each record.
                    maxLength: 8192
                    type: string
                  recordTemplate:
                    description: A Go template for each record.
                    maxLength: 8192
                    type: string
                  sampleRate:
                    description: The share of events to send. The default is 1.
                    maximum: 1
                    minimum: 0
                    type: number
                  timestampFormat:
                    description: The format of times. The default is `unixnano`.
                    enum:
                    - unixnano
                    - unix
                    - rfc3339
                    - rfc3339ms
                    - rfc3339ns
                    type: string
                type: object
              ownershipChallengeSecretRef:
                description: The token that proves that you own the destination, from a Secret. S3, Google Cloud Storage and Azure need one. It is valid for 7 days, and is read and sent only when the destination is set or changed.
                properties:
                  key:
                    description: Key in the Secret.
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
              zoneRef:
                description: Reference to the Zone, for the logs of one zone. Omit it for those of the account, such as `audit_logs`.
                properties:
                  name:
                    description: Name of the Zone.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare, which leaves a gap in the logs. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - accountRef
            - dataset
            - destinationSecretRef
            type: object
            x-kubernetes-validations:
            - message: "kind: is immutable; delete and recreate the resource to add or remove it. That deletes its object in Cloudflare, which leaves a gap in the logs. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
              rule: has(self.kind) == has(oldSelf.kind)
            - message: "zoneRef: is immutable; delete the resource and create it again"
              rule: has(self.zoneRef) == has(oldSelf.zoneRef)
          status:
            default:
              observedGeneration: -1
            description: The observed state of the LogpushJob.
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
              appliedSecrets:
                additionalProperties:
                  type: string
                description: A hash of each secret that Cloudflare has, keyed with its Secret's UID.
                type: object
              cloudflareMetadata:
                description: The job as last seen in Cloudflare.
                properties:
                  jobID:
                    description: ID of the job.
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
