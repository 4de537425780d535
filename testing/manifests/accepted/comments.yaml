apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata: {name: comments}# after a mapping
spec:
  zoneRef: {name: example-com}
  name: 'comments'#after single quotes
  type: TXT
  content: >-# after a block header
    a#b
  comment: "it\'s"# after double quotes
