# Known differences between the real Cloudflare API and its OpenAPI document (August 2024) or the types of its SDK.
# Each entry allows a sandbox response or a kflare request that is correct although it violates the schemas in this
# directory. Any other violation is a bug in the sandbox or in kflare.
#
# operation: method and path template; `*` matches any text
# side:      answer (the response) or request
# at:        JSON pointers; `*` matches one segment, and in a request they begin with /path, /query or /body
# flaw:      null, type, enum, bound, form, missing, unknown, readonly, unheard (there is no schema)
# of:        restricts the exception to objects with this `type`
# got:       restricts the exception to this value
# facts:     document or sdk; restricts the exception to the schemas from that source
#
# An unused exception fails the test every_operation_fits_and_every_exception_stands_for_something.

- operation: "*/dns_records*"
  side: answer
  at: [/result/comment, /result/*/comment, /result/*/*/comment]
  flaw: "null"
  why: A record without a comment reads null.
  source: Cloudflare's Terraform provider, whose acceptance tests read it; testing/clients/differences.json
- operation: "*/dns_records*"
  side: answer
  at: [/result/priority, /result/*/priority, /result/*/*/priority]
  of: SRV
  flaw: unknown
  why: The priority of an SRV record is answered twice, in data and beside it.
  source: Cloudflare's Terraform provider and its Go SDK v0; testing/clients/differences.json
- operation: "*/dns_records*"
  side: answer
  at: [/result/type, /result/*/type]
  flaw: enum
  got: '"OPENPGPKEY"'
  facts: document
  why: The type is newer than the document.
  source: SDK, RecordResponse.OpenpgpkeyRecord
- operation: "*/dns_records*"
  side: answer
  at: [/result/content, /result/*/content, /result/data/target, /result/*/data/target]
  flaw: form
  got: '"."'
  facts: document
  why: The root is the target of an MX or SRV record that says that there is no such service.
  source: RFC 7505 and RFC 2782
- operation: "*/dns_records*"
  side: answer
  at: [/result/meta/email_routing, /result/*/meta/email_routing]
  flaw: unknown
  why: A record that Email Routing has locked is marked in its metadata.
  source: Users' scripts that read it
- operation: "*/email/routing*"
  side: answer
  at: [/result/synced, /result/admin_locked, /result/subdomains, /result/priority]
  flaw: unknown
  why: The settings and the catch-all rule have more fields than their types.
  source: Recorded responses in cloudflare/cf-terraforming
- operation: "GET */email/routing/*"
  side: answer
  at: [/result_info/count, /result_info/total_count]
  flaw: unknown
  why: The SDK's type has only the fields that it pages with.
  source: Recorded responses in cloudflare/cf-terraforming
- operation: "GET */routes*"
  side: answer
  at: [/result_info/count, /result_info/total_count]
  flaw: unknown
  why: The SDK's type has only the fields that it pages with.
  source: Recorded responses in cloudflare/cf-terraforming
- operation: "GET */pages/projects"
  side: answer
  at: [/result_info/count, /result_info/total_count]
  flaw: unknown
  why: The SDK's type has only the fields that it pages with.
  source: Recorded responses in cloudflare/cf-terraforming
- operation: "*/email/routing/addresses*"
  side: answer
  at: [/result/verified, /result/*/verified]
  flaw: "null"
  why: An address that is not confirmed has no time.
  source: Recorded responses in cloudflare/cf-terraforming
- operation: "*/settings/{}"
  side: answer
  at: [/result/value]
  flaw: type
  why: The value of proxy_read_timeout is read as a string.
  source: A debug log in issue 1397 of Cloudflare's Terraform provider
- operation: "*/zones*"
  side: answer
  at: [/result/owner/id, /result/*/owner/id]
  flaw: "null"
  why: A zone of an account has no owner of its own.
  source: Cloudflare's Terraform provider; testing/clients/differences.json
- operation: "*/zones*"
  side: answer
  at: [/result/tenant/id, /result/tenant/name, /result/tenant_unit/id, /result/*/tenant/id, /result/*/tenant/name, /result/*/tenant_unit/id]
  flaw: "null"
  why: A zone outside of a tenant has none.
  source: Cloudflare's Terraform provider; testing/clients/differences.json
- operation: "*/zones*"
  side: answer
  at: [/result/name_servers, /result/*/name_servers]
  flaw: "null"
  why: Only full zones have name servers.
  source: Cloudflare's Terraform provider, to which they are optional and computed
- operation: "*/zones*"
  side: answer
  at: [/result/plan_pending, /result/*/plan_pending]
  flaw: unknown
  why: A pending zone shows its paid plan here until it is activated.
  source: Cloudflare's Terraform provider v4.52, resource_cloudflare_zone.go
- operation: "*/zones"
  side: answer
  at: [/result/name, /result/*/name]
  flaw: form
  facts: document
  why: An international zone is named in Unicode.
  source: DNSControl, providers/cloudflare/rest.go
- operation: "*/zones/{}"
  side: answer
  at: [/result/name]
  flaw: form
  facts: document
  why: A single zone has the same name as in the list.
  source: DNSControl, providers/cloudflare/rest.go
- operation: "*/hold"
  side: answer
  at: [/result/include_subdomains]
  flaw: type
  why: It is a boolean, as in the request that sets it.
  source: Cloudflare's Go SDK v0, which decodes a boolean (zone_hold.go)
- operation: "*"
  side: answer
  at: [/result/settings/abuse_contact_email, /result/*/settings/abuse_contact_email, /result/*/account/settings/abuse_contact_email]
  flaw: "null"
  why: An account that named no address reads null.
  source: Cloudflare's Terraform provider; testing/clients/differences.json
- operation: "*"
  side: answer
  at: [/result_info/total_pages]
  flaw: unknown
  why: Lists by page say how many pages there are, which Cloudflare's Go SDK v0 goes by.
  source: Cloudflare's Go SDK v0, type ResultInfo
- operation: "*/accounts/{}/tokens"
  side: answer
  at: [/result_info/count, /result_info/total_count]
  flaw: unknown
  why: The operation is newer than the document, and the SDK names only what it goes by.
  source: The document, of every other list by page
- operation: "*"
  side: answer
  at: [/errors/*/error_chain]
  flaw: unknown
  why: Code 6003 explains itself in a chain.
  source: Cloudflare's changelog of October 2024; testing/clients/differences.json
- operation: "*"
  side: answer
  at: [/errors/*/code]
  flaw: bound
  facts: document
  why: Some products have codes below 1000.
  source: Wrangler, which knows 400 of tokens and 971 of too many requests
- operation: P* /zones/{}/dns_records*
  side: request
  at: [/body/id]
  flaw: missing
  facts: document
  why: The document describes a record as it is answered; a new one has no ID yet, and that of another stands in the path.
  source: SDK, RecordCreateParams and RecordUpdateParams
- operation: PATCH /zones/{}/dns_records/{}
  side: request
  at: [/body/type, /body/name, /body/content, /body/data, /body/priority, /body/ttl]
  flaw: missing
  why: What a patch leaves out stays as it is.
  source: Cloudflare's Go SDK v0, whose UpdateDNSRecordParams leaves out what is empty; the clients' situation of a patch
- operation: POST /zones/{}/dns_records/batch
  side: request
  at: [/body/patches/*/type, /body/patches/*/name, /body/patches/*/ttl]
  flaw: missing
  why: What a patch leaves out stays as it is, in a batch too.
  source: Cloudflare's documentation of batches, whose example patches hold an ID and what changes
- operation: "*/zones/{}/dns_records*"
  side: request
  at: [/body/type, /query/type]
  flaw: enum
  got: '"OPENPGPKEY"'
  facts: document
  why: The type is newer than the document.
  source: SDK, RecordCreateParams
- operation: "*/zones/{}/dns_records*"
  side: request
  at: [/body/content, /body/data/target]
  flaw: form
  got: '"."'
  facts: document
  why: The root is the target of an MX or SRV record that says that there is no such service.
  source: RFC 7505 and RFC 2782
- operation: "*tunnel*"
  side: answer
  at: [/result/deleted_at, /result/conns_active_at, /result/conns_inactive_at, /result/*/deleted_at, /result/*/conns_active_at, /result/*/conns_inactive_at]
  flaw: "null"
  why: What has not happened reads null.
  source: The document's own words on each of these fields
- operation: POST /accounts/{}/cfd_tunnel
  side: answer
  at: [/result/token, /result/credentials_file]
  flaw: unknown
  why: Some versions of the API answer a new tunnel's token at once.
  source: cloudflared, type TunnelWithToken (cfapi/tunnel.go)
- operation: DELETE /accounts/{}/cfd_tunnel/{}/connections
  side: answer
  at: [/result]
  flaw: "null"
  facts: document
  why: There is nothing to tell.
  source: SDK, which takes null beside ConnectionDeleteResponse
- operation: DELETE /accounts/{}/cfd_tunnel/{}*
  side: request
  at: [/body]
  flaw: missing
  why: There is nothing to say, so the body that the document demands may be missing.
  source: SDK, whose calls send none
- operation: "*/cfd_tunnel/{}/configurations"
  side: answer
  at: [/result/config/ingress/*/hostname]
  flaw: missing
  why: The last rule is for every hostname, and comes back without one as it was sent.
  source: Cloudflare's Go SDK v0, type UnvalidatedIngressRule
- operation: "*/cfd_tunnel/{}/configurations"
  side: request
  at: [/body/config/ingress/*/hostname]
  flaw: missing
  why: The last rule is for every hostname, and may not name one.
  source: Cloudflare's Go SDK v0, type UnvalidatedIngressRule
- operation: "*/cfd_tunnel/{}/configurations"
  side: request
  at:
    - /body/config/originRequest/bastionMode
    - /body/config/originRequest/ipRules
    - /body/config/originRequest/proxyAddress
    - /body/config/originRequest/proxyPort
    - /body/config/ingress/*/originRequest/bastionMode
    - /body/config/ingress/*/originRequest/ipRules
    - /body/config/ingress/*/originRequest/proxyAddress
    - /body/config/ingress/*/originRequest/proxyPort
  flaw: unknown
  why: The API stores these settings of cloudflared, although it does not document them.
  source: cf-terraforming's recorded tunnel configuration
- operation: "*/cfd_tunnel/{}/configurations"
  side: answer
  at:
    - /result/config/originRequest/bastionMode
    - /result/config/originRequest/ipRules
    - /result/config/originRequest/proxyAddress
    - /result/config/originRequest/proxyPort
    - /result/config/ingress/*/originRequest/bastionMode
    - /result/config/ingress/*/originRequest/ipRules
    - /result/config/ingress/*/originRequest/proxyAddress
    - /result/config/ingress/*/originRequest/proxyPort
  flaw: unknown
  why: The API stores these settings of cloudflared, although it does not document them.
  source: cf-terraforming's recorded tunnel configuration
- operation: "*/cfd_tunnel/{}/configurations"
  side: answer
  at: [/result/config/warp-routing]
  flaw: unknown
  why: The SDK left the field out, which the API still answers.
  source: The document, tunnel_config; Cloudflare's Go SDK v0, type TunnelConfiguration
- operation: "GET */cfd_tunnel/{}/configurations"
  side: answer
  at: [/result/config]
  flaw: "null"
  why: A new tunnel has no configuration.
  source: The recordings of chenhunghan/flare-operator
- operation: "GET */cfd_tunnel/{}/connect*"
  side: answer
  at: [/result/ha_status, /result/*/ha_status]
  flaw: unknown
  why: The member is not documented.
  source: The recordings of chenhunghan/flare-operator
- operation: "*/zones*"
  side: answer
  at: [
    /result/owner/email, /result/*/owner/email, /result/vanity_name_servers_ips, /result/*/vanity_name_servers_ips,
    ]
  flaw: unknown
  why: The members are not documented.
  source: The recordings of dns-lexicon
- operation: "*"
  side: answer
  at: [
    /result/legacy_flags, /result/*/legacy_flags, /result/settings/access_approval_expiry,
    /result/*/settings/access_approval_expiry, /result/settings/api_access_enabled,
    /result/*/settings/api_access_enabled, /result/settings/default_nameservers, /result/*/settings/default_nameservers,
    /result/settings/use_account_custom_ns_by_default, /result/*/settings/use_account_custom_ns_by_default,
    /result/*/account/legacy_flags, /result/*/account/settings/access_approval_expiry,
    /result/*/account/settings/api_access_enabled, /result/*/account/settings/default_nameservers,
    /result/*/account/settings/use_account_custom_ns_by_default,
    ]
  flaw: unknown
  why: These members of an account are not documented.
  source: The recordings of cf-terraforming
- operation: "GET */queues*"
  side: answer
  at: [/errors, /messages]
  flaw: "null"
  why: The lists of queues and consumers have null for no errors or messages.
  source: The recordings of cf-terraforming
- operation: "GET */versions"
  side: answer
  at: [/errors, /messages]
  flaw: "null"
  why: The list of versions has null for no errors or messages.
  source: The recordings of chenhunghan/flare-operator

# The products below are checked against the document alone, because their SDK types are not extracted.
- operation: "*/storage/kv/namespaces"
  side: request
  at: [/query/per_page]
  flaw: bound
  why: The largest page has grown from 100 to 1,000, and the sandbox refuses a larger one.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "GET */r2/buckets"
  side: answer
  at: [/result]
  flaw: type
  why: The rows are in result.buckets.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "*/r2/buckets*"
  side: answer
  at: [/result/jurisdiction]
  flaw: unknown
  why: The field is newer than the document.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "*/r2/buckets*"
  side: answer
  at: [/result/location]
  flaw: enum
  why: The location is returned in upper case.
  source: Observed on the live API by the authors of the Go kflare
- operation: "POST */r2/buckets"
  side: request
  at: [/body/locationHint]
  flaw: enum
  got: '"oc"'
  why: The hint is newer than the document.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "GET */d1/database"
  side: answer
  at: [/result]
  flaw: type
  why: The document puts the list in an envelope whose result is an object.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "POST */d1/database/{}/query"
  side: answer
  at: [/result]
  flaw: type
  why: The document puts the results of the statements in an envelope whose result is an object.
  source: SDK, QueryResultsSinglePage
- operation: "DELETE */d1/database/{}"
  side: answer
  at: [/result]
  flaw: "null"
  why: A delete has no result.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "*/d1/database*"
  side: answer
  at: [
    /result/file_size, /result/num_tables, /result/read_replication, /result/running_in_region, /result/jurisdiction,
    /result/created_in_region, /result/*/jurisdiction, /result/*/file_size, /result/*/num_tables,
    ]
  flaw: unknown
  why: The fields are newer than the document, which also has fewer for a create than for a read.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "POST */d1/database"
  side: request
  at: [/body/jurisdiction, /body/read_replication]
  flaw: unknown
  why: The fields are newer than the document.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "*/d1/database*"
  side: answer
  at: [/result/name, /result/*/name]
  flaw: form
  why: A name may have capitals.
  source: Observed on the live API by the authors of the Go kflare
- operation: "POST */d1/database"
  side: request
  at: [/body/name]
  flaw: form
  why: A name may have capitals.
  source: Observed on the live API by the authors of the Go kflare
- operation: "*/queues*"
  side: answer
  at: [
    /queue_id, /queue_name, /created_on, /modified_on, /producers, /producers_total_count, /consumers,
    /consumers_total_count,
    ]
  flaw: missing
  why: The document requires the fields of a queue on the envelope instead of on its result.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "*/queues*"
  side: answer
  at: [/result, /result/producers, /result/consumers, /result/*/producers, /result/*/consumers]
  flaw: type
  why: The document calls a single queue an array, and its producers and consumers objects.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "DELETE */queues/{}"
  side: answer
  at: [/result]
  flaw: "null"
  why: A delete has no result.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "*/queues*"
  side: answer
  at: [
    /result/jurisdiction, /result/settings, /result/*/jurisdiction, /result/*/settings, /result/producers,
    /result/producers_total_count, /result/consumers, /result/consumers_total_count,
    ]
  flaw: unknown
  why: The fields are newer than the document, which also has fewer for an update than for a read.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "GET */queues"
  side: request
  at: [/query]
  flaw: unheard
  why: The document has no parameters for the list, although it describes its pages.
  source: Wrangler, which sends page and name
- operation: "*/workers/scripts*"
  side: answer
  at: [
    /result/compatibility_date, /result/compatibility_flags, /result/deployment_id, /result/handlers,
    /result/has_assets, /result/has_modules, /result/last_deployed_from, /result/limits, /result/observability,
    /result/placement, /result/tag, /result/tags, /result/*/compatibility_date, /result/*/compatibility_flags,
    /result/*/deployment_id, /result/*/handlers, /result/*/has_assets, /result/*/has_modules,
    /result/*/last_deployed_from, /result/*/limits, /result/*/observability, /result/*/placement, /result/*/tag,
    /result/*/tags, /result/*/routes, /result/bindings/*/database_id, /result/bindings/*/entrypoint,
    /result/bindings/*/jurisdiction,
    ]
  flaw: unknown
  why: The fields are newer than the document.
  source: Cloudflare's SDK and OpenAPI document of 2026; Wrangler
- operation: "*/workers/scripts*"
  side: answer
  at: [/result/usage_model, /result/*/usage_model]
  flaw: form
  got: '"standard"'
  why: The usage model is newer than the document.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "*/workers/scripts*"
  side: answer
  at: [
    /result/cache_options, /result/*/cache_options, /result/exports, /result/*/exports, /result/migration_tag,
    /result/*/migration_tag, /result/named_handlers, /result/*/named_handlers, /result/streaming_tail_consumers,
    /result/*/streaming_tail_consumers, /result/annotations, /result/entry_point, /result/limits/subrequests,
    /result/placement/*, /result/bindings/*/part, /result/bindings/*/props, /result/bindings/*/delivery_delay,
    /result/bindings/*/dispatch_namespace, /result/bindings/*/outbound/worker/entrypoint,
    ]
  flaw: unknown
  why: These settings and members of bindings are newer than the document too.
  source: Cloudflare's SDK of 2026; Wrangler
- operation: "*/workers/scripts*"
  side: answer
  at: [/result/tail_consumers, /result/*/tail_consumers, /result/resources/script/handlers]
  flaw: "null"
  why: An empty list reads null, except in the settings.
  source: The recordings of chenhunghan/flare-operator
- operation: "GET */workers/scripts/{}/settings"
  side: answer
  at: [/result/bindings/*/outbound/params/*]
  flaw: type
  why: A parameter of an outbound Worker has become an object.
  source: Cloudflare's SDK of 2026; Wrangler
- operation: "GET */workers/scripts/{}/versions*"
  side: answer
  at: [
    /result/items/*/annotations, /result/items/*/metadata/has_preview, /result/metadata/has_preview,
    /result/resources/script/placement, /result/resources/script_runtime/assets,
    /result/resources/script_runtime/containers, /result/resources/script_runtime/limits/subrequests,
    ]
  flaw: unknown
  why: A version has more members than the SDK's type.
  source: The recordings of chenhunghan/flare-operator; Wrangler
- operation: "GET */workers/scripts/{}/versions/{}"
  side: answer
  at: [/result/resources/bindings]
  flaw: type
  why: The bindings are an array.
  source: Wrangler
- operation: "GET */workers/scripts/{}/bindings"
  side: answer
  at: [""]
  flaw: unheard
  why: The operation is not in the document.
  source: Cloudflare's Go SDK v0, which calls it
- operation: "*/queues/{}*"
  side: answer
  at: [
    /result/script, /result/*/script, /result/queue_id, /result/*/queue_id, /result/consumers/*/script,
    /result/consumers/*/queue_id,
    ]
  flaw: unknown
  why: A consumer is read with its queue's ID, and with script in place of script_name.
  source: The recordings of cf-terraforming; Wrangler
- operation: "GET */workers/scripts/{}/settings"
  side: answer
  at: [/result/bindings/*/type, /result/placement/mode]
  flaw: enum
  why: The document lacks the binding types for text, secrets and JSON, the newer ones, and targeted placement.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "GET */workers/scripts/{}/settings"
  side: answer
  at: [/result/bindings/*/binding, /result/bindings/*/certificate]
  flaw: missing
  why: The document requires fields that it does not define. They are called name and certificate_id.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "GET */workers/scripts/{}/*"
  side: answer
  at: [/success]
  flaw: enum
  got: "false"
  why: The document describes a refusal with the envelope of a success.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "GET */workers/scripts/{}/*"
  side: answer
  at: [/result]
  flaw: unknown
  got: "null"
  why: A refusal has a result of null, which that envelope lacks.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "PUT */workers/scripts/{}"
  side: request
  at: [/query/bindings_inherit]
  flaw: unknown
  why: The parameter is newer than the document.
  source: Wrangler, which sends it
- operation: "GET */workers/scripts/{}"
  side: answer
  at: [""]
  flaw: unheard
  why: The download is raw JavaScript or a form.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "GET */workers/scripts/{}/content/v2"
  side: answer
  at: [""]
  flaw: unheard
  why: The download is raw JavaScript or a form.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "DELETE */workers/scripts/{}"
  side: answer
  at: [""]
  flaw: unheard
  why: The document describes no body for this response.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "GET */workers/services/{}"
  side: answer
  at: [""]
  flaw: unheard
  why: The operation is not in the document.
  source: Wrangler, which calls it
- operation: "*/workers/routes*"
  side: answer
  at: [/result/script, /result/*/script]
  flaw: "null"
  why: A route without a Worker reads null.
  source: Observed on the live API by the authors of the Go kflare
- operation: "*/rules/lists*"
  side: answer
  at: [/result]
  flaw: type
  why: The document puts a single object in the envelope of a collection.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "*/rules/lists*"
  side: answer
  at: [/result/description, /result/*/description, /result/*/comment]
  flaw: "null"
  why: An empty text is stored as null.
  source: Observed on the live API by the authors of the Go kflare
- operation: "GET */rules/lists/{}/items"
  side: answer
  at: [/result/*]
  flaw: type
  why: The document requires an item to be both an object and the value of its ip field.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "*/rulesets*"
  side: answer
  at: [/result/rules]
  flaw: "null"
  why: The rules of an empty ruleset read null.
  source: Observed on the live API by the authors of the Go kflare
- operation: "*/rulesets*"
  side: answer
  at: [/result]
  flaw: "null"
  why: A dry run has no result.
  source: Cloudflare's SDK of 2026, in its description of dry_run
- operation: "*/rulesets*"
  side: answer
  at: [/result/rules/*/action_parameters/version]
  flaw: unknown
  got: '"latest"'
  why: An execute rule is returned with the version of the ruleset that it runs.
  source: Observed on the live API by the authors of the Go kflare
- operation: "*/rulesets*"
  side: answer
  at: [/result/rules/*/action_parameters/uri/query]
  flaw: unknown
  why: One rule can rewrite both the path and the query, which the SDK's types give as alternatives.
  source: Cloudflare's documentation of URL rewrite rules
- operation: "*/rulesets*"
  side: request
  at: [/body/action_parameters/uri/query, /body/rules/*/action_parameters/uri/query]
  flaw: unknown
  why: One rule can rewrite both the path and the query, which the SDK's types give as alternatives.
  source: Cloudflare's documentation of URL rewrite rules
- operation: "DELETE */rulesets/{}"
  side: answer
  at: [""]
  flaw: unheard
  why: The status is 204, which has no body.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "DELETE */managed_headers"
  side: answer
  at: [""]
  flaw: unheard
  why: The status is 204, which has no body.
  source: Cloudflare's SDK and OpenAPI document of 2026
- operation: "*/managed_headers"
  side: answer
  at: [/errors/*/code]
  flaw: missing
  facts: document
  why: Managed transforms are part of the Rulesets API, many of whose errors have no code.
  source: Observed on the live API, for rulesets, by the authors of the Go kflare
- operation: "*/domains/records*"
  side: answer
  at: [""]
  flaw: unheard
  why: The operation is not in the document.
  source: Wrangler, which calls it
- operation: "*/zones/{}/settings"
  side: answer
  at: [""]
  flaw: unheard
  why: Neither the document nor the SDK's types describe reading or writing all settings at once.
  source: Cloudflare's Go SDK v0, which calls it
- operation: "POST */domains/changeset"
  side: answer
  at: [""]
  flaw: unheard
  why: The operation is not in the document.
  source: Wrangler, which calls it
- operation: "PUT */workers/scripts/{}/routes"
  side: answer
  at: [""]
  flaw: unheard
  why: The operation is not in the document.
  source: Wrangler, which calls it
- operation: "PUT */workers/domains"
  side: request
  at: [/body/override_existing_origin, /body/environment, /body/enabled, /body/previews_enabled]
  flaw: unknown
  why: The SDK lacks the option that moves a domain to another Worker, and the settings of a domain.
  source: The message of error 100116; Alchemy, Cloudflare's Terraform provider and Wrangler, which send them
- operation: "*/workers/domains*"
  side: answer
  at: [/result/enabled, /result/previews_enabled, /result/*/enabled, /result/*/previews_enabled]
  flaw: unknown
  why: The SDK lacks the settings of a domain.
  source: Wrangler, which reads them
- operation: "*/dns_records*"
  side: answer
  at: [/result/meta/read_only, /result/meta/origin_worker_id, /result/*/meta/read_only, /result/*/meta/origin_worker_id]
  flaw: unknown
  why: The record of a Worker's custom domain is marked in its metadata.
  source: Users' scripts that read it
- operation: "*/dns_records*"
  side: answer
  at: [/result/meta/r2_bucket, /result/*/meta/r2_bucket]
  flaw: unknown
  why: The record of a bucket's custom domain is marked in its metadata.
  source: Responses that users published
- operation: "GET */lifecycle"
  side: answer
  at: [/result/rules/*/conditions/prefix]
  flaw: missing
  why: An empty prefix is omitted.
  source: Responses that users published
- operation: "*/workers/routes*"
  side: request
  at: [/body/request_limit_fail_open]
  flaw: unknown
  why: The dashboard's failure mode of a route is not documented.
  source: CrowdSec's Cloudflare Worker bouncer
- operation: "*/workers/routes*"
  side: answer
  at: [/result/request_limit_fail_open, /result/*/request_limit_fail_open]
  flaw: unknown
  why: The dashboard's failure mode of a route is not documented.
  source: CrowdSec's Cloudflare Worker bouncer
- operation: "*/challenges/widgets*"
  side: request
  at: [/body/region]
  flaw: enum
  got: '"china"'
  facts: document
  why: The region is newer than the document.
  source: Cloudflare's SDK of 2026
- operation: "*/challenges/widgets*"
  side: answer
  at: [/result/region, /result/*/region]
  flaw: enum
  got: '"china"'
  facts: document
  why: The region is newer than the document.
  source: Cloudflare's SDK of 2026
- operation: "*/rulesets*"
  side: request
  at: [/path]
  flaw: enum
  got: '"http_response_cache_settings"'
  why: The phase is newer than the document.
  source: Cloudflare's SDK of 2026
- operation: "*/rulesets*"
  side: answer
  at: [/result/rules/*/action_parameters/no-cache/value, /result/rules/*/action_parameters/private/value]
  flaw: missing
  why: The SDK gives the types of all directives one name, so TypeScript merges them. These two have no value.
  source: Cloudflare's SDK of 2026
- operation: "*/rulesets*"
  side: request
  at: [
    /body/action_parameters/no-cache/value, /body/rules/*/action_parameters/no-cache/value,
    /body/action_parameters/private/value, /body/rules/*/action_parameters/private/value,
    ]
  flaw: missing
  why: The SDK gives the types of all directives one name, so TypeScript merges them. These two have no value.
  source: Cloudflare's SDK of 2026
- operation: "*/access/*"
  side: answer
  at: [
    /result/uid, /result/*/uid,
    /result/created_at, /result/*/created_at,
    /result/updated_at, /result/*/updated_at,
    /result/expires_at, /result/*/expires_at,
    ]
  flaw: unknown
  why: The SDK omits the second ID, and the times from some types.
  source: Responses recorded in cloudflare/cf-terraforming
- operation: "*/access/apps*"
  side: answer
  at: [/result/policies/*/uid, /result/*/policies/*/uid, /result/policies/*/reusable, /result/*/policies/*/reusable]
  flaw: unknown
  why: An application expands its policies, which have these members.
  source: Cloudflare's Terraform provider; policies recorded in cloudflare/cf-terraforming
- operation: "*/access/identity_providers*"
  side: answer
  at: [
    /result/version, /result/*/version,
    /result/config/redirect_url, /result/*/config/redirect_url,
    /result/config/azure_cloud, /result/*/config/azure_cloud,
    /result/scim_config/group_member_deprovision, /result/*/scim_config/group_member_deprovision,
    ]
  flaw: unknown
  why: The API adds these members.
  source: Responses recorded in cloudflare/cf-terraforming
- operation: "PUT */access/identity_providers/*"
  side: request
  at: [/body/config/azure_cloud, /body/scim_config/group_member_deprovision]
  flaw: unknown
  why: These settings are in every read, and an update repeats them so that they are not reset.
  source: Responses recorded in cloudflare/cf-terraforming; that a PUT accepts them is assumed
- operation: "*/access/groups*"
  side: answer
  at: [/result/is_default, /result/*/is_default]
  flaw: type
  why: The SDK gives this flag the type of a list of rules.
  source: SDK, GroupCreateParams
- operation: "*/access/service_tokens*"
  side: answer
  at: [/result/last_seen_at, /result/*/last_seen_at]
  flaw: unknown
  why: A token that has been used has this field, which the SDK omits.
  source: Cloudflare's Go SDK, pull request 4235
- operation: "PUT */access/service_tokens/{}"
  side: answer
  at: [/result/client_secret]
  flaw: unknown
  why: An update that raises client_secret_version returns the new secret.
  source: Cloudflare's Terraform provider
- operation: "*/access/service_tokens*"
  side: answer
  at: [/result/client_secret_version, /result/*/client_secret_version]
  flaw: unknown
  why: The response to a create has the version. Reads are assumed to have it too, although those of early 2025 did not.
  source: Cloudflare's guide to service tokens
- operation: "GET */access/*"
  side: answer
  at: [/result_info/count, /result_info/total_count]
  flaw: unknown
  why: The SDK's type has only what it needs for paging.
  source: Responses recorded in cloudflare/cf-terraforming
- operation: "*/access/*"
  side: answer
  at: [
    /result/*/*/github-organization/id, /result/*/*/*/github-organization/id,
    /result/policies/*/*/*/github-organization/id, /result/*/policies/*/*/*/github-organization/id,
    ]
  flaw: unknown
  why: Cloudflare adds the organization's ID to a GitHub rule.
  source: linuxhq/ansible-collection-cloudflare
- operation: "GET */pages/projects/{}/domains"
  side: request
  at: [/query]
  flaw: unheard
  why: The list has pages, although the SDK reads only one.
  source: Recorded responses in cloudflare/cf-terraforming
- operation: "GET */workers/workers/{}/versions/{}"
  side: request
  at: [/query/include]
  flaw: enum
  got: '"modules,sourcemaps"'
  why: Source maps are returned only on request.
  source: The schema of worker_version in Cloudflare's Terraform provider
- operation: "*/settings/{}"
  side: answer
  at: [/result/id]
  flaw: enum
  why: The SDK's type lacks ech, fonts, speed_brain and ssl_automatic_mode.
  source: Cloudflare's documentation, and version 4 of its Terraform provider
- operation: "*/access/*"
  side: answer
  at: [/errors/*/error]
  flaw: unknown
  why: A write without the permission is refused with its text in this member.
  source: Public measurements of tokens without Access permissions
- operation: "*/access/apps*"
  side: request
  at: [/body/policies/*]
  flaw: type
  why: The SDK's type for an application's own policy lacks its name, decision and rules.
  source: The resource zero_trust_access_application of Cloudflare's Terraform provider
- operation: "*/access/apps*"
  side: request
  at: [/body/domain]
  flaw: missing
  why: An application with only private destinations has no domain.
  source: Issues 4938 and 5529 of Cloudflare's Terraform provider
- operation: PUT /accounts/{}/tokens/{}
  side: request
  at: [/body/expires_on, /body/condition]
  flaw: "null"
  why: An update keeps an expiry or a condition that it omits, and null is reported to clear the expiry.
  source: Cloudflare's Terraform provider, issues 7131 and 2253
- operation: "*/access/service_tokens*"
  side: answer
  at: [/result/leak_reported_at, /result/leak_reporter, /result/leak_report_url, /result/*/leak_reported_at, /result/*/leak_reporter, /result/*/leak_report_url]
  flaw: unknown
  why: A token whose secret was found in public has these fields.
  source: Cloudflare's changelog of 2026-11-11
- operation: "POST */load_balancers/pools"
  side: request
  at: [/body/check_regions]
  flaw: unknown
  why: A create takes the regions, and some subscriptions refuse one without them.
  source: Issue 18 of cloudflare/cloudflare-ingress-controller
- operation: "*/load_balancers/pools*"
  side: answer
  at: [/result/healthy, /result/*/healthy, /result/origins/*/healthy, /result/*/origins/*/healthy]
  flaw: unknown
  why: A monitored pool reports its health, and its origins are assumed to.
  source: Cloudflare's documentation of load balancing
- operation: "GET */load_balancers/pools/{}/health"
  side: answer
  at: [/result/pop_health/*]
  flaw: unknown
  why: The health is a map of data centers, and the SDK's type is that of one entry.
  source: Cloudflare's documentation of load balancing
- operation: "GET */healthchecks"
  side: answer
  at: [/result_info/count, /result_info/total_count]
  flaw: unknown
  why: The SDK's type has only the fields that it pages with.
  source: Recorded responses in cloudflare/cf-terraforming
- operation: "GET */hyperdrive/configs"
  side: answer
  at: [/result_info/count, /result_info/total_count]
  flaw: unknown
  why: The SDK's type has only the fields that it pages with.
  source: Recorded responses of other lists in cloudflare/cf-terraforming
- operation: "GET */alerting/v3/policies*"
  side: answer
  at: [/result/conditions, /result/*/conditions]
  flaw: unknown
  why: A policy has conditions, which are usually empty.
  source: Recorded responses in cloudflare/cf-terraforming
- operation: "GET */destinations/webhooks*"
  side: answer
  at: [/result/last_success, /result/*/last_success, /result/last_failure, /result/*/last_failure]
  flaw: "null"
  why: A webhook that was never called has neither time.
  source: Recorded responses in cloudflare/cf-terraforming
- operation: "*/logpush/jobs*"
  side: answer
  at: [/result/time_created, /result/*/time_created, /result/filter, /result/*/filter]
  flaw: unknown
  why: A job has more fields than its type.
  source: Recorded responses in cloudflare/cf-terraforming
- operation: "GET */alerting/v3/policies*"
  side: answer
  at: [/result/filters/execution_interval, /result/*/filters/execution_interval]
  flaw: unknown
  why: Cloudflare adds this filter to a custom alert.
  source: alchemy-run/alchemy, Alerting/CustomAlert.ts
- operation: "PUT */alerting/v3/policies/*"
  side: request
  at: [/body/filters/execution_interval]
  flaw: unknown
  why: An update sends the filter back.
  source: alchemy-run/alchemy, Alerting/CustomAlert.ts

- operation: DELETE /zones/{}/custom_hostnames/{}
  side: answer
  at: [/success, /errors, /messages, /result]
  flaw: unknown
  why: The document gives the result without its envelope.
  source: Assumed, because every other route of the product has the envelope.
