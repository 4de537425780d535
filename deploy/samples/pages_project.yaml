# Generated from kinds/pages_project.toml by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: PagesProject
metadata:
  name: handbook
  namespace: default
spec:
  accountRef:
    name: main
  name: handbook
  productionBranch: main
  production:
    compatibilityDate: "2025-09-01"
    bindings:
    - name: STAGE
      plainText: production
