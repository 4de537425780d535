# Generated from kinds/compression_rule.toml (sha256 d70c6a0e0a24ace93482374853ed0dafa7b4737668c4f0141327c6133cd0ec79) by kindgen, do not edit.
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
