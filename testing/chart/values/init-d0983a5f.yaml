# What `kflare init` of commit d0983a5f writes, without its comments. Users keep this file, so never update it.
image:
  repository: "registry.example.com/kflare"
cloudflare:
  accountId: "0123456789abcdef0123456789abcdef"
  tunnelName: "production"
  secretRef:
    name: "cloudflare-token"
    apiTokenKey: "CF_API_TOKEN"
cloudflareAccount:
  create: true
ownerID: "production"
registryZone: "example.com"
protectData: true
protectManagedIDs: false
shareZones: true
pinEnvironment: true
cloudflared:
  replicaCount: 2
