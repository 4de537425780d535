//! Fuzzes the annotations, hosts and paths of an Ingress, which is the input as JSON. One invalid rule makes cloudflared
//! reject the rules of every Ingress, so no Ingress may lead to one.

use std::sync::Arc;

use kinds::cloudflared::{Configuration, PathExpression};
use kinds::{Key, Resource};
use model::path::PathKind;
use model::{Lookup, protective};
use routing::source::ingress::expose;
use routing::tunnel::handover::RetainedRules;
use routing::tunnel::rule::TunnelRule;
use routing::tunnel::rules::assemble;
use routing::types::{Exposed, ExposureContext, Services};
use serde_json::{Value, json};

const NAMESPACE: &str = "apps";
pub(crate) const CLUSTER_DOMAIN: &str = "cluster.local";

pub(crate) fn run(input: &[u8]) {
    let Ok(mut ingress) = serde_json::from_slice::<Resource>(input) else { return };
    ingress.metadata.namespace = NAMESPACE.to_owned();
    let _ = protective::attempts(&ingress.metadata).count();
    let web =
        serde_json::from_value(json!({ "ports": [{ "name": "http", "port": 80 }] })).expect("a Service");
    let services = Services::from([(Key::new(NAMESPACE, "web"), Lookup::Found(web))]);
    let context = ExposureContext {
        may_reach: &|_, _| routing::types::Permission::NotNeeded,
        services: &services,
        cluster_domain: CLUSTER_DOMAIN,
        compiles: &|expression| PathExpression::parse(expression).map(drop).map_err(|it| it.to_string()),
        connector: None,
    };
    let exposed = expose(&ingress, &context);
    check_literal_paths(&exposed);
    let live = valid_rules(&[exposed.clone().into()], &[]);
    assert_eq!(valid_rules(&[exposed.clone().into()], &live), live, "a second reconcile changes the rules");
    // The rules of a held Ingress are parsed from the live configuration.
    let kept = valid_rules(&[exposed.without_tunnel().into()], &live);
    let forwards = |rule: &&Value| rule["service"].as_str().is_some_and(|it| it.contains("://"));
    for rule in live.iter().filter(forwards) {
        assert!(kept.contains(rule), "a held Ingress loses {rule}");
    }
}

/// The expression of an `Exact` or `Prefix` path matches that path, but not a longer last segment.
pub(crate) fn check_literal_paths(exposed: &Exposed) {
    // The placeholder for an invalid path, and a rule that is not for HTTP, have another expression than their path.
    let own = exposed.served().iter().filter(|it| it.expression == it.path.expression());
    for path in own.map(|it| &it.path).filter(|it| it.kind != PathKind::Expression) {
        let expression = PathExpression::parse(&path.expression().expect("an expression")).expect("valid");
        assert!(expression.matches(path.text.as_bytes()), "{path:?} does not match itself");
        let is_root = path.kind == PathKind::Prefix && path.text == "/";
        assert_eq!(expression.matches(format!("{}x", path.text).as_bytes()), is_root, "{path:?}");
    }
}

pub(crate) fn valid_rules(exposed: &[Arc<Exposed>], live: &[Value]) -> Vec<Value> {
    let assembled = assemble(exposed, live, &RetainedRules::new(), CLUSTER_DOMAIN);
    let rules: Vec<Value> = assembled.rules.iter().map(TunnelRule::to_json).collect();
    if let Err(error) = Configuration::read(&json!({ "ingress": rules })) {
        // Paths that are valid one by one can exceed the model's limit together.
        assert!(error.is_unsure(), "{error}: {rules:?}");
    }
    rules
}
