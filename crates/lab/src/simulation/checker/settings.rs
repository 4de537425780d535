//! Checks that kflare changes only the settings that a resource names, and only to the values that it names.

use harness::checker::claimants::settings_holders;
use harness::checker::history::{History, UNDER_WAY};
use sandbox::cloudflare::ObjectKind;
use serde_json::Value;

use super::oracle::SETTINGS_MODELS;
use super::products::json;
use super::rules::{by_kflare, recent};

/// It knows only the fields of the models, so it is for generated scenarios.
pub(super) fn unmanaged_writes(facts: &History) -> Vec<String> {
    let mut broken = Vec::new();
    for model in SETTINGS_MODELS {
        for change in by_kflare(facts, ObjectKind::Product(model.product)) {
            let resources = recent(&settings_holders(facts, model.kind, change), change.at, UNDER_WAY);
            let named =
                Vec::from_iter(resources.iter().flat_map(|resource| model.named(resource, json(change))));
            let asks = |place: &str| named.contains(&(place, true));
            let mut places = changed("", change.before.as_ref().unwrap_or(&Value::Null), json(change));
            places.retain(|place| match place.as_str() {
                // Cloudflare changes these together.
                "/tls_1_3" | "/0rtt" => !asks("/tls_1_3") && !asks("/0rtt"),
                "/ssl_automatic_mode" => !asks("/ssl") && !asks(place),
                _ if place.starts_with("/dnssec/") && !place.contains("/dnssec_") => !asks("/dnssec/status"),
                // These writes repeat what kflare has read, so they can undo a later edit.
                _ if model.kind == "BotManagement"
                    || place.starts_with("/catch_all")
                    || place.starts_with("/security_header") =>
                {
                    !asks(place) && (named.is_empty() || !facts.raced(change))
                }
                _ => !asks(place),
            });
            broken.extend(
                places.iter().map(|it| format!("no {} asked to change {it} at {}", model.kind, change.at)),
            );
        }
    }
    broken
}

/// The JSON pointers of the values that differ.
fn changed(place: &str, before: &Value, after: &Value) -> Vec<String> {
    let (Value::Object(old), Value::Object(new)) = (before, after) else {
        return (before != after).then(|| place.to_owned()).into_iter().collect();
    };
    let names = old.keys().chain(new.keys().filter(|name| !old.contains_key(*name)));
    names.flat_map(|name| changed(&format!("{place}/{name}"), &before[name], &after[name])).collect()
}

#[cfg(test)]
mod tests {
    use sandbox::cloudflare::OUT_OF_BAND;

    use super::super::tests::after;
    use super::super::{paused, ready, reasons};
    use super::*;

    #[test]
    fn planted_writes_and_the_conditions_that_they_falsify_are_detected() {
        let apply = |(kind, spec)| {
            let head = r#""apiVersion": "kflare.dev/v1alpha1", "metadata": {"name": "it"}"#;
            format!("apply {{{head}, \"kind\": \"{kind}\", \"spec\": {spec}}}\n")
        };
        let resources = [
            ("Zone", r#"{"accountRef": {"name": "main"}, "name": "example.com"}"#),
            ("ZoneSettings", r#"{"zoneRef": {"name": "it"}, "ssl": "strict", "polish": "lossy"}"#),
            ("BotManagement", r#"{"zoneRef": {"name": "it"}, "enableJS": true}"#),
            ("EmailRouting", r#"{"zoneRef": {"name": "it"}}"#),
        ];
        let planted = "advance 2m
            crash
            annotate emailrouting/it kflare.dev/paused=true
            advance 20m
            cf set zone-settings example.com ssl=full
            cf set bot-management example.com enable_js=false ai_user=block
            cf set email-routing example.com skip_wizard=true";
        let found = after(&(resources.map(apply).concat() + planted), |runner| {
            let (world, mut facts) = (&runner.world, History::of(&runner.world));
            assert_eq!(unmanaged_writes(&facts), [""; 0]);
            facts
                .changes
                .iter_mut()
                .filter(|it| it.who == OUT_OF_BAND)
                .for_each(|it| it.who = "token".to_owned());
            let conditions = [ready::lies(world, &facts), reasons::unexplained(world, &facts, true)].concat();
            [conditions, unmanaged_writes(&facts), paused::forbidden_writes(&facts)].concat().join("\n")
        });
        for problem in [
            "ZoneSettings default/it stays False TerminalError",
            "its /enable_js is false",
            "asked to change /ssl",
            "asked to change /ai_user",
            "paused are EmailRouting",
        ] {
            assert!(found.contains(problem), "{problem}: {found}");
        }
    }
}
