# Generated from kinds/managed_ruleset.toml (sha256 dc9a7670806e448f6b9931eeaef1637e64f058d410e126dc63e6dc3d3f609779) by kindgen, do not edit.
apiVersion: kflare.dev/v1alpha1
kind: ManagedRuleset
metadata:
  name: free-managed-ruleset
  namespace: default
spec:
  zoneRef:
    name: example-com
  description: Cloudflare Free Managed Ruleset
  expression: "true"
  id: "77454fe2d30c4220b5701f6fdfb893ba"
