//! Tests that the mistakes of one namespace change no verdict on the hosts of another.

use routing::types::HostOwnership;
use trace::Summary;

use super::*;

/// The objects of the namespace `team`. None of them works, and each names or covers a host of `default`.
const STRANGERS: &str = "
{apiVersion: v1, kind: Namespace, metadata: {name: team}}
---
{apiVersion: kflare.dev/v1alpha1, kind: Zone, metadata: {name: it, namespace: team},
  spec: {accountRef: {name: gone}, name: web.example.com}}
---
{apiVersion: kflare.dev/v1alpha1, kind: DNSRecord, metadata: {name: it, namespace: team},
  spec: {zoneRef: {name: gone}, name: web.example.com, type: A, content: 192.0.2.1}}
---
{apiVersion: kflare.dev/v1alpha1, kind: WorkerRoute, metadata: {name: all, namespace: team},
  spec: {zoneRef: {name: gone}, pattern: '*.example.com/*'}}
---
{apiVersion: kflare.dev/v1alpha1, kind: WorkerRoute, metadata: {name: one, namespace: team},
  spec: {zoneRef: {name: gone}, pattern: 'web.example.com/*'}}
---
{apiVersion: kflare.dev/v1alpha1, kind: AccessApplication, metadata: {name: all, namespace: team},
  spec: {accountRef: {name: gone}, domain: '*.example.com'}}
---
{apiVersion: kflare.dev/v1alpha1, kind: AccessApplication, metadata: {name: one, namespace: team},
  spec: {accountRef: {name: gone}, domain: web.example.com}}
---
{apiVersion: kflare.dev/v1alpha1, kind: TunnelConfiguration, metadata: {name: it, namespace: team},
  spec: {tunnelRef: {name: gone}, ingress: [{hostname: plain.example.com, service: 'http://gone'}]}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: it, namespace: team},
  spec: {ingressClassName: cloudflare-tunel, defaultBackend: {service: {name: gone, port: {number: 80}}}, rules: [{host: web.example.com}]}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: {name: it, namespace: team},
  spec: {parentRefs: [{name: proxy, namespace: default}], hostnames: [shop.example.com], rules: [{backendRefs: [{name: gone, port: 80}]}]}}
";

#[test]
fn no_failing_object_of_a_tenant_takes_down_or_opens_another_namespaces_host() {
    in_world(Options { hosts: HostOwnership::Namespace, ..options() }, async |world| {
        serve_both(world, "").await;
        let zone = resource("Zone", "site", "accountRef: {name: main}, name: example.com")
            .replace("site}", "site, annotations: {kflare.dev/management-policy: observe}}");
        let record =
            resource("DNSRecord", "plain", "zoneRef: {name: site}, name: plain, type: A, content: 192.0.2.1");
        apply(world, &(zone + &record));
        apply(world, &format!("---{STRANGERS}"));
        let refusal = json!({ "type": "Accepted", "status": "False", "reason": "NotAllowedByListeners" });
        let parent = json!({ "parentRef": { "name": "proxy" }, "controllerName": "example.com/envoy", "conditions": [refusal] });
        let status = json!({ "status": { "parents": [parent] } });
        world.kubernetes.patch_status("HTTPRoute", Some("team"), "it", status).unwrap();
        world.start();
        world.settle().await;
        let Summary { down, open, .. } = Summary::of(&world.operator().unwrap().shared().facts(true));
        let snapshot = read(world, world.ways().0).await;
        for host in ["web.example.com", "shop.example.com", "plain.example.com"] {
            let text = traced(&snapshot, host).unwrap();
            assert_eq!(followed(&snapshot, host, None).state, State::Warning, "{text}");
            assert!(down.iter().chain(&open).all(|affected| affected.host != host), "{down:?} {open:?}");
        }
    });
}
