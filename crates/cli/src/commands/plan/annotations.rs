//! Warns about misspelled names and invalid values of kflare's annotations in manifests. Unlike unknown fields, these
//! pass schema validation, so they are easy to miss.

use kinds::names;
use kinds::spelling::nearest;
use model::protective::{self, Attempt};
use model::unknown_annotation::UnknownAnnotation;

use crate::manifest::Manifest;

/// The valid values of one annotation.
struct Values {
    annotation: &'static str,
    known: &'static [&'static str],
    /// Values that clearly mean "off" and need no warning.
    plain: &'static [&'static str],
    /// The effect of any other value, as it appears in the warning.
    other: &'static str,
}

const VALUES: &[Values] = &[
    Values {
        annotation: names::PAUSED,
        known: &["true"],
        plain: &["false"],
        other: "is ignored, so the resource is not paused",
    },
    Values { annotation: names::ADOPTED, known: &["true"], plain: &["false"], other: "is ignored" },
    Values {
        annotation: names::ADOPTION_POLICY,
        known: &["adopt", "adopt-or-create"],
        plain: &[],
        other: "is rejected when there is an object to adopt",
    },
    Values {
        annotation: names::DELETION_POLICY,
        known: &["delete", "retain"],
        plain: &[],
        other: "is invalid and will block the deletion of the resource",
    },
];

/// The warnings for one manifest's annotations.
pub(super) fn notes(manifest: &Manifest) -> Vec<String> {
    let annotations = manifest.object["metadata"]["annotations"].as_object().into_iter().flatten();
    let text = annotations.filter_map(|(name, value)| Some((name.as_str(), value.as_str()?)));
    let metadata = serde_json::from_value(manifest.object["metadata"].clone()).unwrap_or_default();
    let attempts: Vec<Attempt> = protective::attempts(&operator::cache::object::meta(metadata)).collect();
    let others = text.filter(|(name, _)| !attempts.iter().any(|attempt| attempt.key == *name));
    let said = others.filter_map(|(name, value)| {
        let own = match manifest.object["kind"].as_str().and_then(kinds::kind) {
            Some(kind) if kind.name == names::routing::PUBLISHER_KIND => Some(names::gateway::ADOPT_HOSTS),
            Some(kind) if kind.takes_host => Some(names::ALLOWED_NAMESPACES),
            Some(kind) if kind.traits().has_ref => Some(names::RULE_ID),
            _ => None,
        };
        let said = match UnknownAnnotation::check(name, names::ANNOTATIONS.iter().copied().chain(own)) {
            Some(unknown) => unknown.to_string(),
            None => format!("annotation {name} {}", invalid_value(name, value)?),
        };
        Some(("annotation", name, said))
    });
    let attempted = attempts.iter().map(|attempt| (attempt.field, attempt.key.as_str(), attempt.to_string()));
    attempted
        .chain(said)
        .map(|(field, name, said)| {
            let location = manifest.location_of(["metadata", &format!("{field}s"), name].into_iter());
            format!("{}: {}: {said}", location.short(), manifest.title())
        })
        .collect()
}

/// The warning for an empty or invalid value.
fn invalid_value(name: &str, value: &str) -> Option<String> {
    if value.is_empty() && names::ANNOTATIONS.contains(&name) {
        return Some("is empty and is ignored".to_owned());
    }
    let values = VALUES.iter().find(|values| values.annotation == name)?;
    if values.known.iter().chain(values.plain).any(|known| *known == value) {
        return None;
    }
    let meant: Vec<String> = match nearest(value, values.known.iter().copied()) {
        Some(meant) => vec![format!("{meant:?}")],
        None => values.known.iter().map(|known| format!("{known:?}")).collect(),
    };
    Some(format!("is {value:?}, which {}; use {}", values.other, meant.join(" or ")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::manifest;

    #[test]
    fn slips_in_names_and_values_are_told_with_their_lines() {
        let text = "\
apiVersion: kflare.dev/v1alpha1
kind: DNSRecord
metadata:
  name: www
  annotations:
    example.com/deletion-polcy: retain
    kflare.dev/deletion-polcy: retain
    kflare.de/paused: \"true\"
    kflare.dev/note: mine
    kflare.dev/paused: \"maybe\"
    kflare.dev/adopt-id: \"\"
    kflare.dev/deletion-policy: retian
    kflare.dev/adoption-policy: adopt
    kflare.dev/adopted: \"false\"
    kflare.dev/reconcile-at: anything
";
        let manifests = manifest::parse("a.yaml", text).unwrap();
        let mut said = notes(&manifests[0]);
        said.sort();
        let of = |line: usize, rest: &str| format!("a.yaml:{line}: DNSRecord www: annotation kflare.{rest}");
        let [retain, pause] = ["deletion-policy: \"retain\"", "paused: \"true\""].map(|form| {
            format!("is misspelled or misplaced; replace it with annotation kflare.dev/{form}, or remove it")
        });
        let mut expected = [
            of(7, &format!("dev/deletion-polcy: \"retain\" {retain}")),
            of(8, &format!("de/paused: \"true\" {pause}")),
            of(
                9,
                "dev/note is unknown and has no effect (the nearest known annotation is kflare.dev/adopted)",
            ),
            of(10, "dev/paused is \"maybe\", which is ignored, so the resource is not paused; use \"true\""),
            of(11, "dev/adopt-id is empty and is ignored"),
            of(12, &format!("dev/deletion-policy: \"retian\" {retain}")),
        ];
        expected.sort();
        assert_eq!(said, expected);
    }
}
