apiVersion: kflare.dev/v1alpha1
kind: AccessServiceToken
metadata: {name: ci, annotations: {kflare.dev/deletion-policy: delete}}
spec: {accountRef: {name: main}, name: ci}
