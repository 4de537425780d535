# Generated from kinds/tunnel_configuration.toml by kindgen, do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    kflare.dev/generated-from: Generated from kinds/tunnel_configuration.toml by kindgen, do not edit.
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: tunnelconfigurations.kflare.dev
spec:
  group: kflare.dev
  names:
    categories:
    - cloudflare
    - kflare
    kind: TunnelConfiguration
    listKind: TunnelConfigurationList
    plural: tunnelconfigurations
    shortNames:
    - cftunnelconfig
    singular: tunnelconfiguration
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.tunnelRef.name
      name: Tunnel
      type: string
    - jsonPath: .status.version
      name: Version
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].reason
      name: Reason
      priority: 1
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.conditions[?(@.type=="Ready")].message
      name: Message
      type: string
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: "A TunnelConfiguration defines the complete list of ingress rules for a Tunnel in the same namespace. kflare replaces the tunnel's rules with this list and preserves the rest of its configuration, such as `warp-routing` and tunnel-wide origin settings. Only one TunnelConfiguration can manage a Tunnel: the one that already manages it, or else the oldest. The others report `TunnelAlreadyConfigured`. A tunnel that serves Ingresses cannot have a TunnelConfiguration."
        properties:
          apiVersion:
            description: "`kflare.dev/v1alpha1`."
            type: string
          kind:
            description: "`TunnelConfiguration`."
            type: string
          metadata:
            type: object
          spec:
            description: The desired state of the TunnelConfiguration.
            properties:
              defaultService:
                default: http_status:404
                description: Service that receives requests that match no rule.
                maxLength: 2048
                minLength: 1
                type: string
              ingress:
                description: Ordered list of routing rules. A request goes to the service of the first rule that matches its hostname and path. kflare does not write a configuration that cloudflared would reject, because one invalid rule blocks updates for every host of the tunnel.
                items:
                  properties:
                    hostname:
                      description: Hostname to match, such as `app.example.com`, or `*.example.com` for all subdomains. Case and a trailing dot are ignored. If unset, the rule matches every host. A last rule with `*` and no path replaces `defaultService`. `*.` is refused and an empty hostname gets a Warning, because they usually come from a template that lacks its domain.
                      maxLength: 255
                      type: string
                      x-kubernetes-validations:
                      - message: "hostname: must not have a scheme; write only the host, such as app.example.com"
                        rule: "!self.contains('://')"
                      - message: "hostname: must not have a path; move it to the path field, such as ^/api"
                        rule: self.contains('://') || !self.contains('/')
                      - message: "hostname: must not have a port, because cloudflared matches the host alone; remove it"
                        rule: self.contains('/') || !self.matches('^[^:]*:[^:]*$')
                      - message: "hostname: a wildcard must be the whole first label; write *.example.com"
                        rule: "!self.matches('.[*]|^[*][^.]')"
                      - message: "hostname: must be one name without spaces or commas; use one rule for each host"
                        rule: "!self.matches('[\\\\s,]')"
                      - message: "hostname: has an empty label; remove the extra dot, or write *.example.com for all subdomains"
                        rule: "!self.startsWith('.') && !self.contains('..')"
                    originRequest:
                      description: Settings for connections from cloudflared to the service. Unset fields use the tunnel-wide origin settings, or else cloudflared's defaults. A field that is set overrides them, even with `false`. If you omit `bastionMode`, `ipRules`, `proxyAddress` or `proxyPort`, an existing value is kept while the rule's hostname, path and service stay the same.
                      properties:
                        access:
                          description: Cloudflare Access settings, to allow only requests that carry a valid Access token.
                          properties:
                            audTag:
                              description: Audience (AUD) tags of the Access applications whose tokens are accepted.
                              items:
                                maxLength: 255
                                type: string
                              maxItems: 10000
                              type: array
                              x-kubernetes-list-type: atomic
                            required:
                              description: Whether cloudflared requires a valid Access token.
                              type: boolean
                            teamName:
                              description: Team name of the Cloudflare Access organization.
                              maxLength: 255
                              type: string
                          type: object
                        bastionMode:
                          description: Act as a jump host, whose clients choose the destination.
                          type: boolean
                        caPool:
                          description: Path to a CA bundle on cloudflared's file system, used to verify an HTTPS service's certificate. If cloudflared cannot read the file, it rejects the whole configuration.
                          maxLength: 1024
                          type: string
                        connectTimeout:
                          description: Timeout for connecting to the service, in seconds.
                          format: int64
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                        disableChunkedEncoding:
                          description: Disable chunked transfer encoding. Useful for WSGI servers.
                          type: boolean
                        http2Origin:
                          description: Use HTTP/2 to connect to an HTTPS service.
                          type: boolean
                        httpHostHeader:
                          description: Value of the `Host` header in requests to the service.
                          maxLength: 255
                          type: string
                        ipRules:
                          description: Networks that the service `socks-proxy` may reach. The first matching entry decides.
                          items:
                            properties:
                              allow:
                                description: Whether matching connections are allowed.
                                type: boolean
                              ports:
                                description: Ports to match. If unset, all match.
                                items:
                                  format: int32
                                  maximum: 65535
                                  minimum: 0
                                  type: integer
                                maxItems: 65535
                                type: array
                                x-kubernetes-list-type: atomic
                              prefix:
                                description: Address range, such as `10.0.0.0/8`.
                                maxLength: 255
                                type: string
                            type: object
                          maxItems: 10000
                          type: array
                          x-kubernetes-list-type: atomic
                        keepAliveConnections:
                          description: Maximum number of idle connections to keep open to the service.
                          format: int64
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                        keepAliveTimeout:
                          description: Time after which an idle connection is closed, in seconds.
                          format: int64
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                        matchSNItoHost:
                          description: Use the request's hostname as the server name (SNI) in the TLS handshake.
                          type: boolean
                        noHappyEyeballs:
                          description: Disable Happy Eyeballs, the fallback from IPv6 to IPv4.
                          type: boolean
                        noTLSVerify:
                          description: Disable verification of an HTTPS service's TLS certificate.
                          type: boolean
                        originServerName:
                          description: Hostname that an HTTPS service's certificate must be valid for.
                          maxLength: 255
                          type: string
                        proxyAddress:
                          description: Address on which cloudflared's local proxy listens. Its default is 127.0.0.1.
                          maxLength: 255
                          type: string
                        proxyPort:
                          description: Port on which cloudflared's local proxy listens. 0 chooses an unused one.
                          format: int32
                          maximum: 65535
                          minimum: 0
                          type: integer
                        proxyType:
                          description: Set to `socks` to run a SOCKS5 proxy for a TCP service. An empty string overrides a tunnel-wide `socks`.
                          enum:
                          - socks
                          - ""
                          type: string
                        tcpKeepAlive:
                          description: Interval between TCP keep-alive packets, in seconds.
                          format: int64
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                        tlsTimeout:
                          description: Timeout for the TLS handshake with the service, in seconds.
                          format: int64
                          maximum: 9007199254740991
                          minimum: 0
                          type: integer
                      type: object
                    path:
                      description: Regular expression (Go syntax) to match against the request path, such as `^/api`. It matches anywhere in the path unless anchored. If unset, the rule matches every path.
                      maxLength: 16384
                      type: string
                    service:
                      description: Service that receives matching requests, such as `http://web.apps.svc:80`, `https://…`, `tcp://…`, `ssh://…`, `unix:/…`, `http_status:503` or `hello_world`.
                      maxLength: 2048
                      minLength: 1
                      type: string
                  required:
                  - service
                  type: object
                  x-kubernetes-validations:
                  - message: "hostname: a rule needs a hostname or a path; use defaultService to handle all other requests"
                    rule: has(self.hostname) && self.hostname != '' || has(self.path) && self.path != ''
                maxItems: 19000
                minItems: 1
                type: array
                x-kubernetes-list-type: atomic
              tunnelRef:
                description: Reference to the Tunnel to configure. The Tunnel must be in the same namespace.
                properties:
                  name:
                    description: Name of the Tunnel.
                    maxLength: 253
                    minLength: 1
                    type: string
                    x-kubernetes-validations:
                    - message: "name: is immutable; delete and recreate the resource to change it. That deletes its object in Cloudflare. To keep the object, first set the annotation kflare.dev/deletion-policy: retain"
                      rule: self == oldSelf
                required:
                - name
                type: object
            required:
            - ingress
            - tunnelRef
            type: object
          status:
            default:
              observedGeneration: -1
            description: The observed state of the TunnelConfiguration.
            properties:
              adoptedID:
                description: The ID of the Cloudflare object, if kflare adopted it. By default, deleting this resource keeps an adopted object.
                type: string
              appliedFields:
                description: The optional spec fields that kflare has written to Cloudflare. If one is removed from the spec, kflare resets it.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: set
              cloudflareMetadata:
                description: The same details of the configuration, where the Go kflare stores them.
                properties:
                  tunnelID:
                    description: Same as `status.tunnelID`.
                    type: string
                  version:
                    description: Same as `status.version`.
                    format: int64
                    type: integer
                type: object
              conditions:
                description: The `Ready` condition, which reports whether Cloudflare is in sync with the spec, and the `Stalled` condition while a failure needs your action.
                items:
                  properties:
                    lastTransitionTime:
                      description: The time of the last status change.
                      format: date-time
                      type: string
                    message:
                      description: A human-readable explanation.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: The generation that this condition describes.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: A CamelCase reason for the status.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: The condition status.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: "The condition type: `Ready` or `Stalled`."
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              observedGeneration:
                description: The generation that this status describes, or -1 until kflare first writes the status.
                format: int64
                type: integer
              syncedHash:
                description: A hash of the desired state that was last in sync. kflare uses it to tell drift from a spec change.
                type: string
              tunnelID:
                description: ID of the configured tunnel.
                type: string
              version:
                description: Version of the configuration. Cloudflare increments it on every write.
                format: int64
                type: integer
            type: object
        required:
        - spec
        type: object
    selectableFields:
    - jsonPath: .spec.tunnelRef.name
    served: true
    storage: true
    subresources:
      status: {}
