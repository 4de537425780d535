apiVersion: kflare.dev/v1alpha1
kind: APIToken
metadata: {name: mixed}
spec:
  accountRef: {name: tokens}
  zones:
    - {name: example.com, permissions: [DNS Read]}
    - {name: example.net, permissions: [DNS Write]}
  buckets: [{bucketRef: {name: media}, access: ReadOnly}]
  accountPermissions: [D1 Read]
  allowedIPs: [127.0.0.0/8]
