//! Implements the scenario words for the rules of a zone's phases: keys that name a resource, and the order check.

use sandbox::cloudflare::Cloudflare;
use serde_json::Value;
use sha2::{Digest, Sha256};

use crate::world::ResourceType;

/// The bytes of the hash that a ref shows, as 32 hexadecimal digits.
const REF_BYTES: usize = 16;

/// The documented ref of a resource's rule. It is computed here again, so that tests do not share a mistake in it.
pub fn resource_ref(kind: &str, namespace: &str, name: &str) -> String {
    let hash = Sha256::digest(format!("{kind}/{namespace}/{name}"));
    format!("kflare-{}", hex::encode(&hash[..REF_BYTES]))
}

/// The ref that a key stands for: that of the resource `KIND/NAME` or `NAMESPACE/KIND/NAME`, or the key itself.
/// `INSTANCE:` before a resource gives its ref in that instance.
pub(super) fn ref_of(key: &str) -> Result<String, String> {
    if let Some((instance, resource)) = key.split_once(':').filter(|(_, resource)| resource.contains('/')) {
        return Ok(ref_of(resource)?.replacen('-', &format!("-{instance}-"), 1));
    }
    let (namespace, kind, name) = match key.split('/').collect::<Vec<_>>()[..] {
        [kind, name] => ("default", kind, name),
        [namespace, kind, name] => (namespace, kind, name),
        _ => return Ok(key.to_owned()),
    };
    let resource = ResourceType::named(kind).ok_or_else(|| format!("unknown kind {kind:?} in {key:?}"))?;
    Ok(resource_ref(&resource.kind, namespace, name))
}

/// Turns the fields of a `cf create rule` or `cf set rule` line into what the API takes.
pub(super) fn prepare(fields: &mut Value) -> Result<(), String> {
    for pointer in ["/position/before", "/position/after"] {
        if let Some(Value::String(anchor)) = fields.pointer_mut(pointer) {
            *anchor = ref_of(anchor)?;
        }
    }
    // `expression=true` is parsed as a boolean.
    if let Some(expression) = fields.get_mut("expression").filter(|expression| expression.is_boolean()) {
        *expression = expression.to_string().into();
    }
    Ok(())
}

/// Checks that the phase has an entry point with exactly these rules, in this sequence.
pub(super) fn check_order(api: &Cloudflare, zone: &str, phase: &str, keys: &[String]) -> Result<(), String> {
    let entry_point = api.objects_of("ruleset").into_iter().find(|one| one.scope == zone && one.key == phase);
    let entry_point = entry_point.ok_or_else(|| format!("the zone has no entry point in {phase}"))?;
    let wanted = keys.iter().map(|key| ref_of(key)).collect::<Result<Vec<_>, _>>()?;
    let rules = entry_point.json["rules"].as_array().into_iter().flatten();
    let found: Vec<&str> = rules.filter_map(|rule| rule["ref"].as_str()).collect();
    if found == wanted {
        return Ok(());
    }
    let as_written = |found: &&str| {
        let key = wanted.iter().zip(keys).find(|(wanted, _)| wanted == found);
        key.map_or(*found, |(_, key)| key).to_owned()
    };
    Err(format!("the rules are: {}", found.iter().map(as_written).collect::<Vec<_>>().join(" ")))
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use crate::scenario::{Mode, Runner, Script, simulate};

    const SETUP: &str = r#"
        world stopped cf.rule-quota=3
        cf create zone example.com
        cf create rule theirs expression=true
        cf create rule wafcustomrule/block-bots position.before=theirs
        cf create rule apps/wafcustomrule/last
        cf set rule theirs position.after=apps/wafcustomrule/last
        cf create ruleset http_ratelimit
        cf create managed-transforms example.com {"enabled": ["add_security_headers"]}
    "#;

    fn run(lines: &str) -> Result<(), String> {
        let script = Script::parse("t.txt", Path::new(""), &format!("{SETUP}{lines}")).unwrap();
        let run = async { Runner::new(script, Mode::default()).unwrap().run().await };
        simulate(run).unwrap().map_err(|failure| failure.message)
    }

    #[test]
    fn rules_are_named_by_their_resources_and_checked_in_order() {
        run(r#"
            expect cf rule kflare-d22522b05ec0262cae0c348189ada31a id=@rule/wafcustomrule/block-bots
            expect cf order http_request_firewall_custom wafcustomrule/block-bots apps/wafcustomrule/last theirs
            expect cf order http_ratelimit zone=example.com
            expect cf managed-transforms example.com {"enabled": ["add_security_headers"]}
            cf delete rule wafcustomrule/block-bots
            expect cf rule wafcustomrule/block-bots absent
        "#)
        .unwrap();
    }

    #[test]
    fn false_expectations_about_rules_fail() {
        for (line, message) in [
            (
                "expect cf order http_request_firewall_custom apps/cfwaf/last cfwaf/block-bots theirs",
                "the rules are: cfwaf/block-bots apps/cfwaf/last theirs",
            ),
            ("expect cf order http_request_firewall_custom", "the rules are"),
            ("expect cf order http_request_origin", "no entry point"),
            ("expect cf rule wafrule/block-bots absent", "unknown kind"),
            ("cf create rule fourth", "maximum number of rules"),
            ("cf create zone example.org\ncf create rule fourth", "zone=NAME"),
        ] {
            let error = run(line).unwrap_err();
            assert!(error.contains(message), "{line}: {error}");
        }
    }
}
