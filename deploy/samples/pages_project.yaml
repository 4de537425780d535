# Generated from kinds/pages_project.toml (sha256 b534737eb14e11c5e13f4906c316020094c51e86ca600d90d1ad37e1c7e4804a) by kindgen, do not edit.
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
