# Known differences between the real Cloudflare API and its OpenAPI document, at the commit that document.json names.
# Each entry allows a sandbox response or a kflare request that is correct although it violates the schemas in this
# directory. Any other violation is a bug in the sandbox or in kflare.
#
# operation: method and path template; `*` matches any text
# side:      answer (the response) or request
# at:        JSON pointers; `*` matches one segment, and in a request they begin with /path, /query or /body
# flaw:      null, type, enum, bound, form, missing, unknown, readonly, unheard (there is no schema)
# of:        restricts the exception to objects with this `type`
# got:       restricts the exception to this value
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
  at: [/result/content, /result/*/content, /result/data/target, /result/*/data/target, /result/*/*/content, /result/*/*/data/target]
  flaw: form
  got: '"."'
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
  why: The settings and the catch-all rule have more fields than the document.
  source: Recorded responses in cloudflare/cf-terraforming
- operation: "*/email/routing/addresses*"
  side: answer
  at: [/result/verified, /result/*/verified]
  flaw: "null"
  why: An address that is not confirmed has no time.
  source: Recorded responses in cloudflare/cf-terraforming
- operation: "*/zones/{}/settings*"
  side: answer
  at: [/result/value, /result/*/value]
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
  why: An international zone is named in Unicode.
  source: DNSControl, providers/cloudflare/rest.go
- operation: "*/zones/{}"
  side: answer
  at: [/result/name]
  flaw: form
  why: A single zone has the same name as in the list.
  source: DNSControl, providers/cloudflare/rest.go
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
  why: Some products have codes below 1000.
  source: Wrangler, which knows 400 of tokens and 971 of too many requests
- operation: "*/zones/{}/dns_records*"
  side: request
  at: [/body/content, /body/data/target, /body/*/*/content, /body/*/*/data/target]
  flaw: form
  got: '"."'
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
  why: There is nothing to tell.
  source: SDK, which takes null beside ConnectionDeleteResponse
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
- operation: "*/r2/buckets*"
  side: answer
  at: [/result/location]
  flaw: enum
  why: The location is returned in upper case.
  source: Observed on the live API by the authors of the Go kflare
- operation: "*/d1/database*"
  side: answer
  at: [/result/running_in_region, /result/created_in_region]
  flaw: unknown
  why: The regions of a database are not documented.
  source: Wrangler; observed on the live API by the authors of the Go kflare
- operation: "*/workers/scripts*"
  side: answer
  at: [
    /result/deployment_id, /result/*/deployment_id, /result/annotations, /result/streaming_tail_consumers,
    /result/*/streaming_tail_consumers, /result/bindings/*/props, /result/bindings/*/delivery_delay,
    ]
  flaw: unknown
  why: These members are not documented.
  source: Wrangler
- operation: "GET */workers/scripts/{}/versions*"
  side: answer
  at: [
    /result/items/*/annotations, /result/items/*/metadata/has_preview, /result/metadata/has_preview,
    /result/resources/script_runtime/assets, /result/resources/script_runtime/containers, /result/cache_options,
    /result/resources/script/placement, /result/resources/bindings/*/props, /result/resources/bindings/*/delivery_delay,
    ]
  flaw: unknown
  why: A version has more members than the document.
  source: The recordings of chenhunghan/flare-operator; Wrangler
- operation: "GET */workers/scripts/{}/bindings"
  side: answer
  at: [""]
  flaw: unheard
  why: The operation is not in the document.
  source: Cloudflare's Go SDK v0, which calls it
- operation: "*/queues*"
  side: answer
  at: [
    /result/script, /result/*/script, /result/queue_id, /result/*/queue_id, /result/consumers/*/script,
    /result/consumers/*/queue_id, /result/*/consumers/*/script, /result/*/consumers/*/queue_id,
    ]
  flaw: unknown
  why: A consumer is read with its queue's ID, and with script in place of script_name.
  source: The recordings of cf-terraforming; Wrangler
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
  at: [/result/description, /result/*/description, /result/*/comment]
  flaw: "null"
  why: An empty text is stored as null.
  source: Observed on the live API by the authors of the Go kflare
- operation: "*/rulesets*"
  side: answer
  at: [/result/rules]
  flaw: "null"
  why: The rules of an empty ruleset read null.
  source: Observed on the live API by the authors of the Go kflare
- operation: "*/rulesets*"
  side: answer
  at: [/result/rules/*/action_parameters/version]
  flaw: unknown
  got: '"latest"'
  why: An execute rule is returned with the version of the ruleset that it runs.
  source: Observed on the live API by the authors of the Go kflare
- operation: "*/domains/records*"
  side: answer
  at: [""]
  flaw: unheard
  why: The operation is not in the document.
  source: Wrangler, which calls it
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
  at: [/body/override_existing_origin]
  flaw: unknown
  why: The document lacks the option that moves a domain to another Worker.
  source: The message of error 100116; Alchemy, Cloudflare's Terraform provider and Wrangler, which send it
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
- operation: "*/workers/*"
  side: answer
  at: [/result/request_limit_fail_open, /result/*/request_limit_fail_open, /result/*/routes/*/request_limit_fail_open]
  flaw: unknown
  why: The dashboard's failure mode of a route is not documented.
  source: CrowdSec's Cloudflare Worker bouncer
- operation: "*/access/*"
  side: answer
  at: [
    /result/uid, /result/*/uid,
    /result/created_at, /result/*/created_at,
    /result/updated_at, /result/*/updated_at,
    /result/expires_at, /result/*/expires_at,
    ]
  flaw: unknown
  why: The document omits the second ID, and the times from some objects.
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
  why: The document gives this flag the type of a list of rules.
  source: The document, whose requests have it as a boolean
- operation: "*/access/service_tokens*"
  side: answer
  at: [/result/last_seen_at, /result/*/last_seen_at]
  flaw: unknown
  why: A token that has been used has this field, which the document omits.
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
- operation: "*/access/*"
  side: answer
  at: [
    /result/*/*/github-organization/id, /result/*/*/*/github-organization/id,
    /result/policies/*/*/*/github-organization/id, /result/*/policies/*/*/*/github-organization/id,
    ]
  flaw: unknown
  why: Cloudflare adds the organization's ID to a GitHub rule.
  source: linuxhq/ansible-collection-cloudflare
- operation: "*/zones/{}/settings*"
  side: answer
  at: [/result/id, /result/*/id]
  flaw: enum
  why: The general schema of a setting lacks those that have a route of their own, such as fonts, and a few others, such as ech.
  source: Cloudflare's documentation, and version 4 of its Terraform provider
- operation: "PATCH /zones/{}/settings/{}"
  side: request
  at: [/body/value]
  flaw: unknown
  got: '"example.com"'
  why: The general schema of a setting lacks the text of transformations_allowed_origins. The tests send this one.
  source: The document's own route for that setting
- operation: "*/access/*"
  side: answer
  at: [/errors/*/error]
  flaw: unknown
  why: A write without the permission is refused with its text in this member.
  source: Public measurements of tokens without Access permissions
- operation: PUT /accounts/{}/tokens/{}
  side: request
  at: [/body/expires_on, /body/condition]
  flaw: "null"
  why: An update keeps an expiry or a condition that it omits, and null is reported to clear the expiry.
  source: Cloudflare's Terraform provider, issues 7131 and 2253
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
  why: The health is a map of data centers, and the document describes one entry.
  source: Cloudflare's documentation of load balancing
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
  why: A job has more fields than the document.
  source: Recorded responses in cloudflare/cf-terraforming
- operation: DELETE /zones/{}/custom_hostnames/{}
  side: answer
  at: [/success, /errors, /messages, /result]
  flaw: unknown
  why: The document gives the result without its envelope.
  source: Assumed, because the document does the same for DNS records
- operation: "DELETE /zones/{}/dns_records/{}"
  side: answer
  at: [/success, /errors, /messages]
  flaw: unknown
  why: The document gives the envelope only its result.
  source: Cloudflare's Go SDK v0, whose DeleteDNSRecord decodes the whole envelope
- operation: "*/dns_records*"
  side: answer
  at: [/result/data, /result/*/data, /result/*/*/data]
  flaw: missing
  why: The document requires data of every record, but defines it only for some types.
  source: The document, dns-record-without-data
- operation: "POST */dns_records/import"
  side: answer
  at: [/timing]
  flaw: unknown
  why: An import says how long it took.
  source: Cloudflare's OpenAPI document of August 2024
- operation: "*/dns_settings"
  side: answer
  at: [/result/internal_dns/reference_zone_id]
  flaw: missing
  why: Only an internal zone can have a reference zone.
  source: Assumed from Cloudflare's documentation of internal DNS
- operation: "*"
  side: answer
  at: [/result]
  flaw: unknown
  got: "null"
  why: A refusal has a result of null, which the schemas of some products omit.
  source: The document, of the refusals of the other products
- operation: "P* /zones*"
  side: answer
  at: [/errors/*/source]
  flaw: unknown
  why: The schema of zones omits the field that an error is about.
  source: The document, of the errors of the other products
- operation: "PUT /zones/{}/subscription"
  side: answer
  at: [/result/frequency]
  flaw: enum
  got: '"not-applicable"'
  why: The Free plan is never billed.
  source: The document, of the response to a read
- operation: "*/rulesets*"
  side: answer
  at: [/errors/*/source/pointer]
  flaw: bound
  got: '""'
  why: The pointer to the whole body is empty.
  source: RFC 6901
- operation: "GET /zones/{}/rulesets/{}"
  side: answer
  at: [/result/rules/*/expression]
  flaw: missing
  why: The rules of a managed ruleset do not show what they match.
  source: Cloudflare's documentation of viewing a managed ruleset
- operation: "*/access/*"
  side: answer
  at: [/errors/*/message]
  flaw: missing
  why: A write without the permission is refused with its text in the member error.
  source: Public measurements of tokens without Access permissions
- operation: "*/access/apps*"
  side: answer
  at: [/result/domain, /result/*/domain]
  flaw: missing
  why: An application with only private destinations has no domain.
  source: Issues 4938 and 5529 of Cloudflare's Terraform provider
- operation: "PUT */access/apps/{}"
  side: request
  at: [/body/domain]
  flaw: missing
  why: An application with only private destinations has no domain.
  source: Issues 4938 and 5529 of Cloudflare's Terraform provider
- operation: "PUT */destinations/webhooks/{}"
  side: request
  at: [/body/url]
  flaw: unknown
  why: An update repeats the URL, which Cloudflare accepts and ignores.
  source: Cloudflare's SDK 7.3, which requires it; users' reports that it is ignored
- operation: "GET */load_balancers*"
  side: answer
  at: [/result_info]
  flaw: missing
  why: A list that is asked for without paging returns everything, and is assumed to need no page numbers.
  source: The document, in its description of page
- operation: "GET */r2/buckets"
  side: answer
  at: [/result_info, /result_info/total_count]
  flaw: missing
  why: The list has a cursor only while more buckets follow, and is assumed not to count them.
  source: Cloudflare's OpenAPI document of August 2024
- operation: "GET */workers/scripts/{}/versions"
  side: answer
  at: [/result_info]
  flaw: unknown
  why: The list has pages.
  source: The document, in its parameters
- operation: "GET */queues/{}/consumers"
  side: answer
  at: [/result_info]
  flaw: unknown
  why: The list is assumed to have pages, like that of queues.
  source: The document, of the list of queues
- operation: "*/pages/projects*"
  side: answer
  at: [/result/canonical_deployment, /result/latest_deployment, /result/*/canonical_deployment, /result/*/latest_deployment]
  flaw: "null"
  why: A new project has no deployment.
  source: Cloudflare's SDK 7.3, whose types allow null
- operation: "*/teamnet/routes*"
  side: request
  at: [/body/tunnel_id, /query/tunnel_id]
  flaw: readonly
  why: Requests share the schema of this field with responses.
  source: The document, which requires it in a create
- operation: "PUT */workers/domains"
  side: request
  at: [/body/zone_id, /body/zone_name, /body/enabled, /body/previews_enabled]
  flaw: missing
  why: The body shares the schema of the response, and adds that hostname and service are required.
  source: Cloudflare's SDK 7.3, which requires only those two
- operation: "PUT */workers/domains"
  side: request
  at: [/body/environment]
  flaw: readonly
  why: An update repeats the deprecated environment, so that an older domain keeps it.
  source: Cloudflare's Terraform provider and Wrangler, which send it
- operation: "*/workers/scripts*"
  side: answer
  at: [/result/handlers, /result/*/handlers, /result/resources/script/handlers]
  flaw: "null"
  why: An empty list reads null.
  source: The recordings of chenhunghan/flare-operator
- operation: "DELETE */workers/scripts/{}"
  side: answer
  at: [/result]
  flaw: enum
  why: The result is the Worker's ID, and not null.
  source: Recorded responses of the Workers API
- operation: "*/workers/scripts*"
  side: answer
  at: [/result/observability/logs/invocation_logs, /result/*/observability/logs/invocation_logs]
  flaw: missing
  why: The response to an upload repeats the settings as they were sent.
  source: Recorded responses of the Workers API
- operation: "*/workers/scripts*"
  side: answer
  at: [/result/observability/logs/persist]
  flaw: "null"
  why: The response to an upload repeats the settings as they were sent.
  source: Recorded responses of the Workers API
- operation: "GET */workers/scripts/{}/*"
  side: answer
  at: [/result/bindings/*/json, /result/resources/bindings/*/json]
  flaw: type
  why: A JSON binding can be any value.
  source: Wrangler, which uploads every variable that is not a string as one
- operation: "GET */workers/scripts/{}/*"
  side: answer
  at: [/result/bindings/*/json, /result/resources/bindings/*/json]
  flaw: "null"
  why: A JSON binding can be any value.
  source: Wrangler, which uploads every variable that is not a string as one
- operation: "GET */workers/scripts/{}/settings"
  side: answer
  at: [/result/placement/mode]
  flaw: missing
  why: A Worker without placement reads an empty object.
  source: Recorded responses of the Workers API
- operation: "PUT */cfd_tunnel/{}/configurations"
  side: request
  at: [/body/config/warp-routing]
  flaw: readonly
  why: An update repeats this deprecated setting if the configuration has it.
  source: Cloudflare's Go SDK v0, whose TunnelConfiguration sends it
- operation: "PUT */bot_management"
  side: request
  at: [
    /body/fight_mode, /body/optimize_wordpress, /body/sbfm_definitely_automated, /body/sbfm_likely_automated,
    /body/sbfm_static_resource_protection, /body/sbfm_verified_bots, /body/auto_update_model, /body/bm_cookie_enabled,
    /body/suppress_session_score,
    ]
  flaw: unknown
  why: The document has a body for each plan. A spec can mix them, and kflare leaves the refusal to Cloudflare.
  source: The document, which has each of these fields in one of the bodies
- operation: "*/pagerules*"
  side: answer
  at: [/result/targets/*/constraint/value, /result/*/targets/*/constraint/value]
  flaw: form
  why: The document's pattern has no wildcard at the end of a host, as in example.com*.
  source: Cloudflare's documentation of wildcards in Page Rules
