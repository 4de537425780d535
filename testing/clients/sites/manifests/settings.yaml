# The test creates the zone with the Enterprise plan. Every setting differs from its default.
apiVersion: kflare.dev/v1alpha1
kind: Zone
metadata: {name: site, annotations: {kflare.dev/adoption-policy: adopt}}
spec:
  accountRef: {name: main}
  name: site.example
---
apiVersion: kflare.dev/v1alpha1
kind: ZoneSettings
metadata: {name: site}
spec:
  zoneRef: {name: site}
  alwaysUseHTTPS: true
  tls13: true
  zeroRTT: true
  tlsClientAuth: true
  sslRecommender: true
  hotlinkProtection: true
  replaceInsecureJS: true
  trueClientIPHeader: true
  originErrorPagePassThru: true
  chinaNetworkEnabled: true
  alwaysOnline: true
  developmentMode: true
  sortQueryStringForCache: true
  prefetchPreload: true
  earlyHints: true
  rocketLoader: true
  webp: true
  contentConverter: true
  preRender: true
  redirectsForAITraining: true
  searchForAgents: true
  webmcpEnabled: true
  automaticHTTPSRewrites: false
  opportunisticEncryption: false
  browserCheck: false
  emailObfuscation: false
  http2: false
  http3: false
  ipv6: false
  websockets: false
  opportunisticOnion: false
  ipGeolocation: false
  ssl: strict
  minTLSVersion: "1.2"
  ciphers: [AES128-SHA]
  securityHeader: {strictTransportSecurity: {enabled: true, maxAge: 300, includeSubdomains: true}}
  securityLevel: high
  challengeTTL: 900
  pseudoIPv4: add_header
  maxUpload: 500
  nel: {enabled: false}
  h2Prioritization: custom
  originMaxHTTPVersion: "2"
  originH2MaxStreams: 50
  proxyReadTimeout: 300
  aegis: {enabled: true, poolID: pool}
  cacheLevel: basic
  browserCacheTTL: 0
  polish: lossy
  imageResizing: "on"
  transformations: open
  transformationsAllowedOrigins: example.com
  automaticPlatformOptimization: {enabled: true, wpPlugin: true, hostnames: [site.example]}
  webmcpPacks: dom
  dnssec: {status: active, multiSigner: true, useNSEC3: true}
  dns: {flattenAllCNAMEs: true, nsTTL: 300, nameservers: {type: custom.account, nsSet: 2}, soa: {minTTL: 60}}
  universalSSL: {enabled: false}
---
apiVersion: kflare.dev/v1alpha1
kind: BotManagement
metadata: {name: site}
spec:
  zoneRef: {name: site}
  enableJS: true
  aiTraining: disallow
  jsdAPIResultsEnabled: true
  bmCookieEnabled: false
---
apiVersion: kflare.dev/v1alpha1
kind: EmailRouting
metadata: {name: site}
spec:
  zoneRef: {name: site}
  supportSubaddress: true
  catchAll: {name: Rest, actions: [{type: forward, value: [owner@example.net]}]}
