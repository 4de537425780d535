# What the samples lack, for this release and later ones.
# A host for the sample DNSPublisher. The cluster has no load balancer, so an annotation gives the address.
apiVersion: v1
kind: Service
metadata:
  name: mqtt
  namespace: default
  annotations:
    external-dns.kubernetes.io/hostname: mqtt.example.com
    external-dns.kubernetes.io/target: 203.0.113.7
spec:
  type: LoadBalancer
  ports: [{port: 1883}]
---
apiVersion: kflare.dev/v1alpha1
kind: CloudflareAccount
metadata: {name: bucket-tokens}
spec:
  accountID: 0123456789abcdef0123456789abcdef
  tokenSecretRef: {name: cloudflare-token, namespace: kflare-system}
  onlyTokens: true
  tokenGrants: [{namespaces: {names: [default]}, buckets: [media]}]
---
# Unlike the sample APIToken, it has S3 keys, a Secret of another name and no expiry.
apiVersion: kflare.dev/v1alpha1
kind: APIToken
metadata: {name: media, namespace: default}
spec:
  accountRef: {name: bucket-tokens}
  buckets: [{bucketRef: {name: media}, access: ReadWrite}]
  credentialsSecretRef: {name: media-keys}
