//! Tests connector planning with malformed objects and customization files. It must not panic or write to objects that
//! kflare does not manage.

use model::Lookup;
use proptest::prelude::*;
use routing::connector::{
    Contention, Customization, Decision, LiveObjects, LiveSecret, Removal, Step, decide, predecessor, remove,
};
use serde_json::Value;

use super::harness::{customized, flags, of_tunnel, token};

fn json_value() -> impl Strategy<Value = Value> {
    let leaf = prop_oneof![
        Just(Value::Null),
        any::<bool>().prop_map(Value::from),
        any::<i64>().prop_map(Value::from),
        "(kflare|Apply|Update|cloudflare-tunnel-ingress-controller|controlled-cloudflared-(token|connector)|[a-z0-9.]{0,6})"
            .prop_map(Value::from),
    ];
    let name = "(metadata|spec|template|labels|annotations|containers|env|name|resources|limits|probes|liveness|selector|\
                podLabels|volumes|managedFields|manager|operation|fieldsV1|f:spec|f:replicas|ownerReferences|uid|app|\
                resourceVersion|strrl.dev/cloudflare-tunnel-ingress-controller|deletionTimestamp|replicas|status|command|image)";
    leaf.prop_recursive(7, 60, 6, move |inner| {
        prop_oneof![
            prop::collection::vec(inner.clone(), 0..4).prop_map(Value::from),
            prop::collection::btree_map(name, inner, 0..8)
                .prop_map(|map| Value::Object(map.into_iter().collect())),
        ]
    })
}

proptest! {
    #[test]
    fn whatever_stands_nothing_panics_and_what_lacks_the_label_stays(
        secret in json_value(),
        deployments in prop::collection::vec(json_value(), 0..4),
        budget in json_value(),
        has_secret in any::<bool>(),
    ) {
        let secret = LiveSecret { object: secret, token: None };
        let standing = LiveObjects {
            secret: if has_secret { Lookup::Found(secret) } else { Lookup::Missing },
            deployments: Lookup::Found(deployments.clone()),
            budget: Lookup::Found(budget),
        };
        for settings in [flags(), customized("{\"podLabels\":{\"a\":\"b\"}}"), of_tunnel("web")] {
            let decision = decide(&settings, &token("first"), &standing, &Contention::default());
            prop_assert!(!decision.to_string().is_empty());
            let lacks = has_secret && !standing.secret.found().unwrap().object["metadata"]["labels"].is_object();
            let removes_another = matches!(&decision, Decision::Step(step) if matches!(**step, Step::Remove(_)));
            prop_assert!(!lacks || removes_another || matches!(decision, Decision::Hold(_)), "{decision}");
            if let Decision::Step(step) = remove(&settings.location, &standing, "IngressClass") {
                let Step::Remove(Removal { proof, .. }) = *step else { panic!("{step}") };
                prop_assert!(!proof.is_empty());
                let labelled = standing.secret.found().map(|secret| &secret.object).into_iter();
                let labelled = labelled.chain(&deployments).chain(standing.budget.found());
                prop_assert!(labelled.filter(|object| object["metadata"]["labels"].is_object()).count() > 0);
            }
        }
        let _: Option<&str> = predecessor(&deployments);
    }

    #[test]
    fn whatever_a_file_says_nothing_panics(file in json_value()) {
        if let Ok(customization) = Customization::read(&file.to_string()) {
            let settings = routing::connector::ConnectorSettings { customization: Some(customization), ..flags() };
            let (secret, deployments, budget) = (Lookup::Missing, Lookup::Missing, Lookup::Unread);
            let standing = LiveObjects { secret, deployments, budget };
            prop_assert!(matches!(decide(&settings, &token("first"), &standing, &Contention::default()), Decision::Step(_)));
        }
    }
}
