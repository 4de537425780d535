# Generated from kinds/pages_project.toml (sha256 90e45eba9bef8f9b9453952a2b1fbe00cb370f8da3d706f9f35e3600ea18adbf) by kindgen, do not edit.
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
