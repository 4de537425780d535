//! Tests the annotations for the comment and tags of an Ingress's DNS records.

use expect_test::expect;

use super::harness::check;
use super::zone::check_dns;

#[test]
fn comment_and_tags_each_come_from_the_oldest_ingress_that_sets_them() {
    check_dns(
        "ingresses:
- {name: apps/plain, rules: [{host: a.example.com, paths: [Prefix / web-a:80]}]}
- {name: apps/old, age: 1, annotations: {own/dns-comment: shop}, rules: [{host: a.example.com, paths: [Prefix /a web-a:80]}]}
- {name: apps/young, age: 2, annotations: {own/dns-comment: other, own/dns-tags: 'team:shop, env:prod'}, rules: [
    {host: a.example.com, paths: [Prefix /b web-a:80]}]}",
"comment: from the flag",
        &expect![[r#"
            a.example.com served
              create {"comment":"shop","content":"<edge>.cfargotunnel.com","name":"a.example.com","proxied":true,"tags":["env:prod","team:shop"],"ttl":1,"type":"CNAME"}
              create {"comment":"shop","content":"{\"controller\":\"strrl.dev/cloudflare-tunnel-ingress-controller\",\"tunnel\":\"edge\"}","name":"_ctic_managed.a.example.com","proxied":false,"tags":["env:prod","team:shop"],"ttl":1,"type":"TXT"}
        "#]],
    );
}

#[test]
fn tags_are_left_alone_without_the_annotation_and_removed_by_an_empty_one() {
    check_dns(
        "ingresses:
- {name: apps/a, rules: [{host: a.example.com, paths: [Prefix / web-a:80]}]}
- {name: apps/b, annotations: {own/dns-tags: ''}, rules: [{host: b.example.com, paths: [Prefix / web-a:80]}]}
- {name: apps/c, annotations: {own/dns-tags: 'Team:shop,bare'}, rules: [{host: c.example.com, paths: [Prefix / web-a:80]}]}",
"records:
- {type: CNAME, name: a.example.com, content: '@edge', tags: ['by:hand']}
- {type: TXT, name: _ctic_managed.a.example.com, content: '@edge'}
- {type: CNAME, name: b.example.com, content: '@edge', tags: ['by:hand']}
- {type: TXT, name: _ctic_managed.b.example.com, content: '@edge'}
- {type: CNAME, name: c.example.com, content: '@edge', tags: ['team:shop', 'bare:']}
- {type: TXT, name: _ctic_managed.c.example.com, content: '@edge', tags: ['team:shop', bare]}",
        &expect![[r#"
            a.example.com served
            b.example.com served
              update r2 CNAME b.example.com {"tags":[]} (owned through TXT record r3)
            c.example.com served
        "#]],
    );
}

#[test]
fn a_comment_that_proves_ownership_is_replaced_only_together_with_the_ownership_record() {
    check_dns(
        "ingresses: [{name: apps/a, annotations: {own/dns-comment: shop}, rules: [{host: a.example.com, paths: [Prefix / web-a:80]}]}]",
        "records: [{type: CNAME, name: a.example.com, content: '@edge',
  comment: 'managed by strrl.dev/cloudflare-tunnel-ingress-controller, tunnel [edge]'}]",
        &expect![[r#"
            a.example.com served
              update r0 CNAME a.example.com {"comment":"shop"} (has the comment of STRRL's ingress controller)
              create {"comment":"shop","content":"{\"controller\":\"strrl.dev/cloudflare-tunnel-ingress-controller\",\"tunnel\":\"edge\"}","name":"_ctic_managed.a.example.com","proxied":false,"ttl":1,"type":"TXT"}
        "#]],
    );
}

#[test]
fn invalid_tags_and_a_comment_that_claims_ownership_are_refused() {
    check(
        "ingresses:
- {name: apps/forged, annotations: {own/dns-comment: 'managed by strrl.dev/cloudflare-tunnel-ingress-controller, tunnel [edge]'}}
- {name: apps/tags, annotations: {own/dns-tags: team=shop}}",
        &expect![[r#"
            *  -> http_status:404 (last)
            apps/forged Warning TransformFailed: invalid value "managed by strrl.dev/cloudflare-tunnel-ingress-controller, tunnel [edge]" for annotation kflare.dev/dns-comment, expect a text without the controller's name, which marks a record as managed; the existing tunnel rules are kept
            apps/tags Warning TransformFailed: invalid value "team=shop" for annotation kflare.dev/dns-tags, expect at most 20 name:value pairs separated by commas, with names of at most 32 letters, digits, "-" or "_" and values of at most 100 characters; the existing tunnel rules are kept
        "#]],
    );
}
