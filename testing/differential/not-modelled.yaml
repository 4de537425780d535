# The intended differences between the sandbox and a real API server. Each entry has regular expressions for the request
# (prefixed with the sequence name), the location in the response, and both servers' values at that location. All must
# match, and none may match an empty string. A missing value is written as `null` and an empty string as `""`. If the
# HTTP statuses differ, the value consists of status, reason and message. An entry that matches no difference fails the
# run.
- request: "no JSON|pages that are none|types of Secrets that need keys"
  at: '^/body/(message|details/causes/[0-9]+/message)$'
  real: "invalid character"
  ours: "expected ident at line 1 column 2|invalid character 'n' looking for beginning of value$"
  why: How Go words an error of JSON syntax is for the person who reads it; both servers say that the text is no JSON, with the same status.
- request: "PATCH (secrets|configmaps)/"
  at: '^/body/details/causes/[0-9]+/message$'
  real: '^Invalid value: "map\[.*(error decoding from json|cannot restore|unrecognized type)'
  ours: '^Invalid value: "map\[.*(illegal base64 data at input byte 0|json: cannot unmarshal (array|object) into Go struct field [A-Za-z.]+ of type [a-z\[\]]+)$'
  why: A strategic merge patch that does not fit its type is quoted by Go as a map, with an error of a converter that nothing else shows. Both servers refuse it with the same status and field.
- request: "out of its types: PATCH"
  at: '^/body/details/causes/[0-9]+/message$'
  real: "illegal base64"
  ours: '^Invalid value: <the patched object>: converting \(v1\.Secret\) to \(core\.ConfigMap\): unknown conversion$'
  why: A patch that turns a built-in object into another kind is refused by both; the real server stumbles over the first field that the other kind reads otherwise, which depends on all fields of both.
- request: "makes the object invalid: PATCH"
  at: '^/warnings$'
  real: "unknown field"
  ours: '^\[\]$'
  why: A patch to a version that is not served is refused by both; the real server also warns of every field, since that version has no schema.
- request: "types of Secrets that need keys"
  at: '^/warnings$'
  real: "tls: "
  ours: '^\[\]$'
  why: The real server reads the certificates of a kubernetes.io/tls Secret to warn of broken ones; the sandbox holds no certificates to anything.
- request: "a definition of ours is read"
  at: '^/body/metadata/managedFields/0/manager$'
  real: '^differential$'
  ours: '^kubectl-patch$'
  why: Who owns the fields of a definition's status depends on how the server came up, and the sandbox comes with our definitions installed.
- request: "tables of built-in kinds"
  at: '^/body/columnDefinitions/[0-9]+/description$'
  real: '^[A-Z].*[a-z]'
  ours: '^""$'
  why: Descriptions of built-in types are not ours to give.
- request: "tables of a custom kind"
  at: '^/body/columnDefinitions/0/description$'
  real: '^Name must be unique within a namespace\. .'
  ours: '^Name must be unique within a namespace\.$'
  why: Descriptions of the fields that all objects have are not ours to give.
- request: "(is|are) discovered"
  at: '^/body/resources/[0-9]+/storageVersionHash$'
  real: '^[A-Za-z0-9+/]+=$'
  ours: '^""$'
  why: A hash of how objects are stored, for tools that rewrite the store. The sandbox has none.
- request: "(is|are) discovered"
  at: '^/body/serverAddressByClientCIDRs$'
  real: '^\[\{"clientCIDR":"0\.0\.0\.0/0","serverAddress":'
  ours: '^\[\]$'
  why: The addresses of the real server for clients of several networks. The sandbox has one.
- request: "everybody may ask whether he may"
  at: '^/body/metadata$'
  real: '^\{"managedFields":\['
  ours: '^null$'
  why: A review is stored nowhere; that the real server says who owns the fields of the answer helps nobody.
- request: "services"
  at: '^/warnings$'
  real: "is ignored (for|when)"
  ours: '^\[\]$'
  why: Warnings of fields of a Service that have no effect. Nothing is routed here, so none has.
- request: "a headless Service for no Pods changes"
  at: '^/status$'
  real: 'this cluster is not configured for dual-stack services.*"reason":"Invalid","status":422'
  ours: '^\{"status":200\}$'
  why: The real server refuses later writes of what it gave itself, the two families of addresses of a cluster that has one. Nothing here has an address of the other family.
- request: "schema of (cloudflareaccounts: status.tokenExpiresAt|apitokens: spec.expiresOn)"
  at: '^/body/metadata/managedFields$'
  real: '^(null|\[\{[^\[]*"operation":"Update","time":"<time>"\}\])$'
  ours: '"f:(tokenExpiresAt|expiresOn)"'
  why: Both servers accept an empty list as a date-time. The real one then fails to record who owns the field.
