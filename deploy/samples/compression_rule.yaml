# Generated from kinds/compression_rule.toml (sha256 3437d7d3ad27644fc92fd9d4a3fd0dfd5b60b1459b57e483e246a361219a57c9) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: CompressionRule
metadata:
  name: prefer-zstd
  namespace: default
spec:
  zoneRef:
    name: example-com
  description: Prefer Zstandard for data files
  expression: http.request.uri.path.extension in {"csv" "json"}
  algorithms:
  - name: zstd
  - name: auto
