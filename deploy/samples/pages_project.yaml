# Generated from kinds/pages_project.toml (sha256 3507201adaf86da6debd7d59731028a5133541bd877c1959fda6b15dd9369fe3) by kindgen, do not edit.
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
