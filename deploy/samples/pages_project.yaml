# Generated from kinds/pages_project.toml (sha256 cca67e48d7499fb7492137f4bbb62638eeb9664691c67f57a56defa8a9c645ee) by kindgen, do not edit.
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
