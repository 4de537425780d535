apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: dnspublishers.kflare.dev}
spec:
  group: kflare.dev
  scope: Cluster
  names: {kind: DNSPublisher, plural: dnspublishers, singular: dnspublisher, listKind: DNSPublisherList}
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, x-kubernetes-preserve-unknown-fields: true}
          status:
            type: object
            properties:
              observedGeneration: {type: integer}
              hosts: {type: integer}
              conditions: {type: array, items: {type: object, x-kubernetes-preserve-unknown-fields: true}}
              problems: {type: array, items: {type: object, x-kubernetes-preserve-unknown-fields: true}}
