//! Computes the fingerprint of a Cloudflare object: a hash of every field that a create sets or leaves at its default.
//!
//! Cloudflare does not report who created an object. When a create gets no response, kflare uses the fingerprint to
//! recognize the object that the request produced.

use kinds::Kind;
use kinds::table::{Parents, WhenUnset};
use model::difference::{is_set, is_set_later, without};
use model::{Context, Desired, FINGERPRINT_DIGITS, Member, create_body, secret_content};
use serde_json::Value;

/// Parameters of 64-bit FNV-1a. The hash must stay the same across versions, because it is stored in the creating
/// annotation. It only has to prevent accidental matches: an attacker with write access to the zone needs no collision
/// to do harm.
const OFFSET: u64 = 0xcbf2_9ce4_8422_2325;
const PRIME: u64 = 0x0100_0000_01b3;

/// Returns the fingerprint of an object or a request body. Fields that a create cannot set, or that a list
/// does not show, are excluded.
fn fingerprint(kind: &Kind, wire: &Value, parents: &Parents<'_>) -> String {
    let canonical = (kind.hooks.conversion.canonical)(wire, parents);
    digest(&without(kind, &canonical, |field| is_set_later(field) || !field.listed))
}

/// Returns a hash of a JSON value that is the same in every version of kflare.
pub(crate) fn digest(value: &Value) -> String {
    let mut hash = OFFSET;
    feed(&mut hash, value);
    format!("{hash:0FINGERPRINT_DIGITS$x}")
}

/// Returns the fingerprint of the object that the member's current spec would create.
pub(crate) fn fingerprint_of_create(member: &Member, context: &Context<'_>, desired: &Desired) -> String {
    let body = create_body(member.kind, &desired.body, context.parent);
    fingerprint_for(member, &body, &context.parents)
}

/// Returns the fingerprint of an object as the member's creating annotation has it.
pub(crate) fn fingerprint_for(member: &Member, wire: &Value, parents: &Parents<'_>) -> String {
    secret_content::salted(member, fingerprint(member.kind, wire, parents))
}

/// Returns the object without the fields that the spec leaves to Cloudflare. A create cannot predict their values, such as
/// the region that Cloudflare chooses for a health check.
pub(crate) fn without_chosen_values(member: &Member, wire: &Value) -> Value {
    let mut wire = wire.clone();
    for field in member.kind.fields {
        if field.unset == WhenUnset::Kept
            && !is_set(&member.object, field.name)
            && let Some(value) = wire.pointer_mut(field.wire)
        {
            *value = Value::Null;
        }
    }
    wire
}

/// Hashes a JSON value. Object keys are sorted, and each value is prefixed with its type and length, so that different
/// values never produce the same input.
fn feed(hash: &mut u64, value: &Value) {
    match value {
        Value::Object(members) => {
            let mut names: Vec<&String> = members.keys().collect();
            names.sort_unstable();
            text(hash, 'o', &names.len().to_string());
            for name in names {
                text(hash, 'k', name);
                feed(hash, members.get(name).unwrap_or(&Value::Null));
            }
        }
        Value::Array(items) => {
            text(hash, 'a', &items.len().to_string());
            items.iter().for_each(|item| feed(hash, item));
        }
        Value::String(value) => text(hash, 's', value),
        Value::Null | Value::Bool(_) | Value::Number(_) => text(hash, 'v', &value.to_string()),
    }
}

fn text(hash: &mut u64, kind: char, text: &str) {
    for byte in format!("{kind}{}:{text}", text.len()).bytes() {
        *hash = (*hash ^ u64::from(byte)).wrapping_mul(PRIME);
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn of(wire: Value) -> String {
        fingerprint(kinds::kind("DNSRecord").unwrap(), &wire, &Parents::new())
    }

    #[test]
    fn what_cloudflare_adds_and_how_it_spells_changes_no_image() {
        let sent = json!({"type": "CNAME", "name": "www.example.com", "content": "A.example.net.", "ttl": 1});
        let shown = json!({
            "id": "r1", "type": "CNAME", "name": "www.example.com", "content": "a.example.net", "ttl": 1,
            "proxied": false, "proxiable": true, "comment": null, "tags": [], "settings": {},
            "created_on": "2026-01-01T00:00:00Z",
        });
        assert_eq!(of(sent), of(shown));
    }

    #[test]
    fn what_a_create_leaves_at_its_default_is_part_of_the_image() {
        let made = json!({"type": "A", "name": "a.example.com", "content": "192.0.2.1", "ttl": 1});
        for (field, value) in [
            ("ttl", json!(300)),
            ("proxied", json!(true)),
            ("comment", json!("theirs")),
            ("tags", json!(["team:web"])),
            ("settings", json!({"ipv4_only": true})),
            ("private_routing", json!(true)),
            ("content", json!("192.0.2.2")),
        ] {
            let mut other = made.clone();
            other[field] = value;
            assert_ne!(of(made.clone()), of(other), "{field}");
        }
    }

    #[test]
    fn no_two_values_read_alike() {
        let images: std::collections::BTreeSet<u64> =
            [json!([["a"], "b"]), json!([["a", "b"]]), json!({"a": "b"}), json!(["a", 1]), json!(["a", "1"])]
                .iter()
                .map(|value| {
                    let mut hash = OFFSET;
                    feed(&mut hash, value);
                    hash
                })
                .collect();
        assert_eq!(images.len(), 5);
    }
}
