# Generated from deploy/charts/kflare by deploy/generate.py, do not edit.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../crds, operator.yaml]
patches:
- target: {kind: CustomResourceDefinition}
  patch: |
    - op: add
      path: /metadata/labels
      value:
        app.kubernetes.io/instance: kflare
        app.kubernetes.io/name: kflare
        app.kubernetes.io/part-of: kflare
        app.kubernetes.io/version: 0.1.0
