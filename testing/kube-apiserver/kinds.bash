# Generated from kinds/*.toml (sha256 9cc15a17e4b1dc3af4829cd5a21549758196a58328256bdb800ef9d22c142b37) by kindgen, do not edit.
# shellcheck shell=bash disable=SC2034

REFERENCED_KINDS=cloudflareaccounts,d1databases,kvnamespaces,queues,r2buckets,tunnels,zones
STOCK_PATHS=('/d1/database[^"]*' '/rules/lists[^"]*' '/storage/kv/namespaces[^"]*' '/queues[^"]*' '/r2/buckets[^"]*' '/challenges/widgets[^"]*' '/workers/scripts[^"]*' '/workers/domains[^"]*' '/workers/routes[^"]*')

stock_edits() {
    edit_until d1database/orders '{"spec":{"readReplication":"auto"}}' product_has d1 '{"read_replication":{"mode":"auto"}}'
    edit_until iplist/office '{"spec":{"items":[{"ip":"198.51.100.7"}]}}' product_has list '{"items":[{"ip":"198.51.100.7"}]}'
    edit_until kvnamespace/sessions '{"spec":{"title":"logins"}}' product_has kv '{"title":"logins"}'
    edit_until queue/jobs '{"spec":{"deliveryDelay":30}}' product_has queue '{"settings":{"delivery_delay":30}}'
    edit_until r2bucket/media '{"spec":{"storageClass":"InfrequentAccess"}}' product_has r2 '{"storage_class":"InfrequentAccess"}'
    edit_until turnstilewidget/signup '{"spec":{"mode":"invisible"}}' product_has turnstile '{"mode":"invisible"}'
    edit_until workerscript/hello '{"spec":{"compatibilityDate":"2025-10-01"}}' product_has worker '{"compatibility_date":"2025-10-01"}'
    edit_until workercustomdomain/greetings '{"spec":{"workerScriptRef":{"name":"counter"}}}' product_has worker-domain '{"service":"counter"}'
    edit_until workerroute/hello '{"spec":{"pattern":"hello.example.com/v2/*"}}' product_has worker-route '{"pattern":"hello.example.com/v2/*"}'
}

invalid_edits() {
    rejects cloudflareaccount/main '{"spec":{"allowedNamespaces":{"from":"Selector"}}}' 'Selector needs selector'
    rejects d1database/orders '{"spec":{"jurisdiction":"eu"}}' 'jurisdiction'
    rejects iplist/office '{"spec":{"items":[{"ip":"192.0.2.5/24"}]}}' 'without host bits'
    rejects iplist/office '{"spec":{"items":[{"ip":"192.0.2.256"}]}}' 'must be an IP address'
    rejects kvnamespace/sessions '{"spec":{"title":""}}' 'spec.title'
    rejects queue/jobs '{"spec":{"name":"other"}}' 'is immutable'
    rejects r2bucket/media '{"spec":{"locationHint":null}}' 'locationHint'
    rejects tunnel/edge '{"spec":{"accountRef":{"name":"other"}}}' 'is immutable'
    rejects tunnelconfiguration/edge '{"spec":{"tunnelRef":{"name":"web"}}}' 'is immutable'
    rejects turnstilewidget/signup '{"spec":{"domains":["https://example.com"]}}' 'spec.domains[0]'
    rejects turnstilewidget/signup '{"spec":{"region":"china"}}' 'is immutable'
    rejects workerscript/counter '{"spec":{"script":"export default {}"}}' 'exactly one of script'
    rejects workerscript/hello '{"spec":{"bindings":[{"name":"A","plainText":"a","json":{}}]}}' 'exactly one of plainText'
    rejects zone/example-com '{"spec":{"name":"example.org"}}' 'is immutable'
    rejects cacheresponserule/stale-on-error '{"spec":{"stripEtags":true}}' 'set_cache_settings goes with'
    rejects cacherule/static-files '{"spec":{"edgeTTL":{"mode":"override_origin","default":null}}}' 'goes with mode override_origin'
    rejects compressionrule/prefer-zstd '{"spec":{"algorithms":[{"name":"auto"},{"name":"gzip"}]}}' 'must come last'
    rejects compressionrule/prefer-zstd '{"spec":{"algorithms":[{"name":"gzip"},{"name":"gzip"}]}}' 'listed twice'
    rejects configurationrule/plain-docs '{"spec":{"ssl":"on"}}' 'spec.ssl'
    quietly create -f - <<<'{"apiVersion":"kflare.dev/v1alpha1","kind":"CustomErrorRule","metadata":{"name":"outage"},"spec":{"content":"We will be back soon.","contentType":"text/plain","description":"Explain an outage","expression":"http.response.code ge 500","zoneRef":{"name":"missing"}}}'
    rejects customerrorrule/outage '{"spec":{"assetName":"outage"}}' 'exactly one of content'
    quietly delete customerrorrule/outage
    rejects dnsrecord/www '{"spec":{"type":"AAAA","content":"2001:db8::1"}}' 'is immutable'
    rejects dnsrecord/www '{"spec":{"name":"other"}}' 'is immutable'
    rejects dnsrecord/www '{"spec":{"proxied":true}}' 'automatic'
    rejects dnsrecord/www '{"spec":{"ttl":10}}' 'ttl'
    rejects dnsrecord/www '{"spec":{"data":{"flags":0}}}' 'exactly one'
    quietly create -f - <<<'{"apiVersion":"kflare.dev/v1alpha1","kind":"LogFieldsRule","metadata":{"name":"request-id"},"spec":{"expression":"true","requestFields":[{"name":"x-request-id"}],"zoneRef":{"name":"missing"}}}'
    rejects logfieldsrule/request-id '{"spec":{"requestFields":null}}' 'logs nothing'
    quietly delete logfieldsrule/request-id
    rejects managedruleset/free-managed-ruleset '{"spec":{"id":"free"}}' 'spec.id'
    rejects managedrulesetexception/security-scanner '{"spec":{"rulesets":null}}' 'skips nothing'
    rejects managedtransform/example-com '{"spec":{"zoneRef":{"name":"other"}}}' 'is immutable'
    rejects originrule/preview-port '{"spec":{"origin":null}}' 'changes nothing'
    rejects ratelimitrule/login '{"spec":{"ratelimit":{"characteristics":["ip.src","http.host"]}}}' 'add cf.colo.id'
    rejects redirectrule/old-blog '{"spec":{"expression":true}}' 'must be of type string'
    rejects transformrule/security-txt '{"spec":{"type":"requestHeaders"}}' 'is immutable'
    rejects transformrule/noindex-staging '{"spec":{"headers":[{"name":"a","operation":"remove"},{"name":"A","operation":"remove"}]}}' 'differ only in case'
    rejects wafcustomrule/block-secret-files '{"spec":{"logging":{"enabled":false}}}' 'only for action skip'
    rejects wafcustomrule/block-secret-files '{"spec":{"position":{"before":"a","after":"b"}}}' 'exactly one of before'
    rejects workercustomdomain/greetings '{"spec":{"hostname":"*.example.com"}}' 'spec.hostname'
    rejects workercustomdomain/greetings '{"spec":{"workerScriptRef":null}}' 'set exactly one of workerName and workerScriptRef'
    rejects workercustomdomain/greetings '{"spec":{"workerScriptRef":null,"workerName":"Hello"}}' 'spec.workerName'
    rejects workerroute/hello '{"spec":{"pattern":"example.com:8443/*"}}' 'spec.pattern'
    rejects workerroute/hello '{"spec":{"pattern":"https://*.example.com/*.jpg"}}' 'has a * inside its path'
    rejects workerroute/hello '{"spec":{"workerName":"hello"}}' 'cannot be combined with workerScriptRef'
}
