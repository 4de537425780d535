# Generated from kinds/compression_rule.toml by kindgen, do not edit.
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
