# Generated from kinds/pages_project.toml (sha256 c96b3d2d8ba7c7bc5a673c7a4b6cab2b347b43106150534fd649cbf5168bbe49) by kindgen, do not edit.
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
