//! Rewrites the references in the spec of a policy, a group or an application, for when one of them is unresolved.

use serde_json::{Value, json};

use super::access_narrowing::nobody;
use super::nested::{exchange, names, pointer};
use crate::json::{items, text};
use crate::table::Reference;

const INCLUDE: &str = "include";

/// Splits a place such as `policies[1].include[0].group.groupRef` into its policy and the position of its rule. Returns
/// `None` unless the rule is in a list `include`.
fn included_rule(place: &str) -> Option<(&str, usize)> {
    let (policy, rest) = place.split_once(INCLUDE)?;
    let (position, _) = rest.strip_prefix('[')?.split_once(']')?;
    Some((policy.trim_end_matches('.'), position.parse().ok()?))
}

/// Returns the name of the policy if leaving out the rule at `place` can only admit fewer people. A group may be excluded
/// elsewhere, so its spec alone does not tell.
#[must_use]
pub fn admitting_policy<'s>(spec: &'s Value, place: &str) -> Option<&'s str> {
    let policy = spec.pointer(&pointer(included_rule(place)?.0))?;
    let admits = matches!(text(policy, "decision"), "allow" | "non_identity" | "bypass");
    admits.then(|| text(policy, "name"))
}

/// Whether the rule at `place` is one that the spec itself includes.
#[must_use]
pub fn is_included(place: &str) -> bool {
    included_rule(place).is_some_and(|(policy, _)| policy.is_empty())
}

/// Splits a place into the innermost list on its way, and its position there.
fn list_entry(place: &str) -> Option<(&str, usize)> {
    let (list, rest) = place.rsplit_once('[')?;
    Some((list, rest.split_once(']')?.0.parse().ok()?))
}

/// Returns the spec with an ID in place of each reference. A reference without one stands for nobody, which admits more people
/// unless it has an [`admitting_policy`].
#[must_use]
pub fn with_ids(spec: &Value, ids: &[(&Reference, &str, Option<&str>)]) -> Value {
    let (mut spec, mut left_out) = (spec.clone(), Vec::new());
    for (reference, place, id) in ids {
        let (name, id_field) = names(reference);
        match (id, place.rsplit_once('.')) {
            (Some(id), Some((holder, _))) => exchange(&mut spec, holder, [name, id_field], json!(id)),
            _ => left_out.extend(list_entry(place)),
        }
    }
    // Removing an entry shifts those after it, with the lists that they hold.
    left_out.sort_unstable();
    for (list, position) in left_out.into_iter().rev() {
        if let Some(Value::Array(entries)) = spec.pointer_mut(&pointer(list)) {
            entries.remove(position);
            if list.ends_with("require") || list.ends_with(INCLUDE) && entries.is_empty() {
                entries.push(nobody());
            }
        }
    }
    spec
}

/// Whether those whom a policy includes would need less to get in. Both are canonical forms of a policy, or of an application
/// with its own policies.
#[must_use]
pub fn loosens(stored: &Value, wanted: &Value) -> bool {
    let loses_a_rule =
        |list: &str| items(stored, list).iter().any(|rule| !items(wanted, list).contains(rule));
    let loosens_own = |old: &Value| {
        items(wanted, "policies")
            .iter()
            .any(|new| new.is_object() && new["name"] == old["name"] && loosens(old, new))
    };
    stored["decision"] != wanted["decision"] && wanted["decision"] != "deny"
        || loses_a_rule("require")
        || loses_a_rule("exclude")
        || items(stored, "policies").iter().any(loosens_own)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::table::Parents;
    use crate::{KINDS, Resource};

    /// Builds a spec that has only this reference, such as `include[].group.groupRef`.
    fn spec_with(reference: &Reference) -> Value {
        reference.field.rsplit('.').fold(json!({ "name": "target" }), |inner, step| {
            match step.strip_suffix("[]") {
                Some(list) => json!({ list: [inner], "decision": "allow" }),
                None => json!({ step: inner }),
            }
        })
    }

    #[test]
    fn every_reference_between_access_kinds_can_keep_its_id_and_only_an_included_one_be_left_out() {
        let mut count = 0;
        for kind in KINDS.iter().filter(|kind| kind.name.starts_with("Access")) {
            for reference in kind.references.iter().filter(|reference| reference.kind.starts_with("Access")) {
                let mut spec = spec_with(reference);
                if kind.field("decision").is_none() {
                    spec.as_object_mut().unwrap().remove("decision");
                }
                let resource = Resource { spec, ..Resource::default() };
                let (place, _) = reference.targets(&resource).next().unwrap();
                let kept = with_ids(&resource.spec, &[(reference, &place, Some("last-id"))]);
                let body = (kind.hooks.conversion.body)(&kept, &Parents::new()).unwrap();
                assert!(
                    reference.keeps_last_id && body.to_string().contains("last-id"),
                    "{} {place}",
                    kind.name
                );
                let left_out = with_ids(&resource.spec, &[(reference, &place, None)]);
                assert!(!left_out.to_string().contains("target"), "{} {place}", kind.name);
                let is_included = reference.field.contains("include[]") && kind.name != "AccessGroup";
                assert_eq!(
                    admitting_policy(&resource.spec, &place).is_some(),
                    is_included,
                    "{} {place}",
                    kind.name
                );
                count += 1;
            }
        }
        assert!(count > 50, "{count}");
    }
}
