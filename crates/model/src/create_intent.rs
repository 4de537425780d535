//! Reads and writes the creating annotation, which kflare puts on a resource before it creates a Cloudflare object.
//!
//! The annotation records the object's key, a fingerprint of its content, and the time until which the request may take
//! effect. If the response is lost or the process crashes, a later reconcile uses the annotation to recognize the
//! object as one that kflare created.

use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

use jiff::{SignedDuration, Timestamp};
use kinds::hooks::dns_record::POLICY;
use kinds::hooks::dns_record::coexistence::policy;
use kinds::{Resource, names};
use serde_json::Value;

use crate::desired::Desired;
use crate::{Member, limits};

/// Separators between the key, the fingerprint and the expiry time in the annotation's value. The value is parsed from
/// the right, so the key may contain these separators.
const FINGERPRINT_SEPARATOR: &str = " image=";
const UNTIL: &str = " until ";

/// The number of hexadecimal digits in a fingerprint.
pub const FINGERPRINT_DIGITS: usize = 16;

/// Replaces the fingerprint once the only create has been answered, so that no other object counts as its result.
const ANSWERED: &str = "0000000000000000";

/// The clock skew that is tolerated when comparing Cloudflare's `created_on` with local time. NTP keeps clocks within a
/// second; five minutes is also the default tolerance of Kerberos.
const CLOCKS_MAY_DIFFER: SignedDuration = SignedDuration::from_mins(5);

/// The Unix times that an annotation may name: from 1970 to the year 9000, well inside the range of a timestamp.
const PLAUSIBLE_SECONDS: std::ops::Range<i64> = 0..221_845_392_000;

/// A parsed creating annotation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CreateIntent {
    /// The rendered key of the object.
    pub key: String,
    /// The fingerprint of the object's content. Absent in annotations written by the Go kflare.
    pub fingerprint: Option<String>,
    /// The time until which the request may take effect. Absent in annotations written by the Go kflare.
    pub until: Option<Timestamp>,
}

impl CreateIntent {
    /// Builds the annotation for a create that is about to be sent at `now`.
    #[must_use]
    pub fn for_create(key: String, fingerprint: String, now: Timestamp) -> Self {
        Self { key, fingerprint: Some(fingerprint), until: Some(later(now, limits::CREATE_INTENT_LIFETIME)) }
    }

    /// Returns a copy whose expiry time is computed from `now`.
    #[must_use]
    pub fn renewed(&self, now: Timestamp) -> Self {
        Self { until: Some(later(now, limits::CREATE_INTENT_LIFETIME)), ..self.clone() }
    }

    /// Returns a copy that only remembers the key.
    pub fn answered(self) -> Self {
        Self { fingerprint: Some(ANSWERED.to_owned()), ..self }
    }

    fn is_answered(&self) -> bool {
        self.fingerprint.as_deref() == Some(ANSWERED)
    }

    /// Parses the resource's creating annotation, if it has one.
    #[must_use]
    pub fn of(resource: &Resource) -> Option<Self> {
        let value = resource.annotation(names::CREATING)?;
        Some(match value.rsplit_once(UNTIL).map(|(key, time)| (key, time.parse::<Timestamp>())) {
            // Anyone who can edit the resource can write a time that would overflow in `send_by`.
            Some((made, Ok(until))) if PLAUSIBLE_SECONDS.contains(&until.as_second()) => {
                let is_fingerprint = |fingerprint: &str| {
                    fingerprint.len() == FINGERPRINT_DIGITS
                        && fingerprint.bytes().all(|b| b.is_ascii_hexdigit())
                };
                let parts = made
                    .rsplit_once(FINGERPRINT_SEPARATOR)
                    .filter(|(_, fingerprint)| is_fingerprint(fingerprint));
                let (key, fingerprint) =
                    parts.map_or((made, None), |(key, fingerprint)| (key, Some(fingerprint.to_owned())));
                Self { key: key.to_owned(), fingerprint, until: Some(until) }
            }
            _ => Self { key: value.to_owned(), fingerprint: None, until: None },
        })
    }

    /// Returns the key in the annotation if the spec has been given another key since, which kinds that rename in place
    /// allow. The object of an unanswered create still has this key.
    pub fn former_key(member: &Member, desired: &Desired) -> Option<String> {
        let intent = Self::of(&member.object).filter(|_| member.kind.identity.renames)?;
        (intent.names(desired) != desired.key).then_some(intent.key)
    }

    /// Returns true if the annotation expired before a read that started at `began`. Such a read shows every effect of
    /// the create request.
    #[must_use]
    pub fn is_over(&self, began: Timestamp) -> bool {
        self.is_answered() || self.until.is_none_or(|until| began > until)
    }

    /// The deadline for sending the create, chosen so that it cannot take effect after the annotation expires.
    #[must_use]
    pub fn send_by(&self) -> Option<Timestamp> {
        self.until.map(|until| until - limits::CREATE_COMPLETES_WITHIN)
    }

    /// Returns true if the create cannot produce a duplicate of the desired object, even if it takes effect late. This
    /// is the case if it was answered, or if both have the same key and Cloudflare rejects duplicates of that key.
    #[must_use]
    pub fn is_harmless(&self, desired: &Desired) -> bool {
        self.is_answered() || desired.rejects_duplicates && self.names(desired) == desired.key
    }

    /// The key of the object that was being created. The Go kflare used a different key format but always derived the
    /// key from the spec, so the desired key is returned for its annotations. So it is for those of `d0983a5f`, which
    /// have the content of a mail policy in place of its sort.
    #[must_use]
    pub fn names<'k>(&'k self, desired: &'k Desired) -> &'k str {
        let has_content_of_policy = || {
            let parts = self.parts(&["content", "name", "type"])?;
            let sort = policy(&parts["type"], &parts["name"], &parts["content"])?;
            Some(desired.key_parts.get(POLICY)? == sort)
        };
        if self.until.is_none() || has_content_of_policy() == Some(true) { &desired.key } else { &self.key }
    }

    /// Extracts the named parts of the key, to look up the object when the spec no longer provides them. Parts are
    /// rendered in alphabetical order and parsed from the right, so the first part may contain spaces.
    #[must_use]
    pub fn parts(&self, names: &[&'static str]) -> Option<BTreeMap<&'static str, String>> {
        let mut names: Vec<&'static str> = names.to_vec();
        names.sort_unstable();
        let mut rest = self.key.as_str();
        let mut parts = BTreeMap::new();
        for name in names.into_iter().rev() {
            let (before, value) = match rest.rsplit_once(&format!(" {name}=")) {
                Some(found) => found,
                None => ("", rest.strip_prefix(&format!("{name}="))?),
            };
            parts.insert(name, value.to_owned());
            rest = before;
        }
        Some(parts)
    }

    /// Returns true if the create request produces an object with this fingerprint. If the annotation has no
    /// fingerprint, compares with `now`, the fingerprint of the current spec.
    #[must_use]
    pub fn makes(&self, fingerprint: &str, now: Option<&str>) -> bool {
        self.fingerprint.as_deref().or(now) == Some(fingerprint)
    }

    /// Returns true if the object's creation time, at the JSON pointer `created`, is consistent with this create
    /// request.
    #[must_use]
    pub fn may_have_created(&self, object: &Value, created: &str) -> bool {
        let Some(until) = self.until else { return true };
        let created =
            object.pointer(created).and_then(Value::as_str).and_then(|time| time.parse::<Timestamp>().ok());
        created.is_none_or(|created| {
            let begun = until - limits::CREATE_INTENT_LIFETIME;
            created >= begun - CLOCKS_MAY_DIFFER && created <= until + CLOCKS_MAY_DIFFER
        })
    }
}

impl fmt::Display for CreateIntent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.key)?;
        if let Some(fingerprint) = &self.fingerprint {
            write!(f, "{FINGERPRINT_SEPARATOR}{fingerprint}")?;
        }
        self.until.map_or(Ok(()), |until| write!(f, "{UNTIL}{until}"))
    }
}

/// Adds a duration to `now` and rounds up to a whole second, which keeps the annotation readable.
fn later(now: Timestamp, by: Duration) -> Timestamp {
    let seconds = now.as_second().saturating_add(i64::try_from(by.as_secs()).unwrap_or(0)).saturating_add(1);
    Timestamp::from_second(seconds).unwrap_or(Timestamp::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(key: &str, now: Timestamp) -> CreateIntent {
        CreateIntent::for_create(key.to_owned(), "0123456789abcdef".to_owned(), now)
    }

    fn resource(mark: &str) -> Resource {
        let mut resource = Resource::default();
        resource.metadata.annotations.insert(names::CREATING.to_owned(), mark.to_owned());
        resource
    }

    #[test]
    fn a_time_at_the_edge_of_the_calendar_is_part_of_the_key() {
        for value in ["x until -009999-01-02T01:59:59Z", "x until 9999-12-30T22:00:00Z"] {
            let intent = CreateIntent::of(&resource(value)).unwrap();
            assert_eq!((intent.key.as_str(), intent.send_by()), (value, None));
        }
    }

    #[test]
    fn a_mark_reads_back_even_when_the_key_holds_the_separator() {
        let now: Timestamp = "2026-01-01T00:00:00Z".parse().unwrap();
        let mark = of("content=wait image=0123456789abcdef until 2030-01-01T00:00:00Z name=a", now);
        assert_eq!(CreateIntent::of(&resource(&mark.to_string())), Some(mark));
    }

    #[test]
    fn a_mark_of_the_old_kflare_has_no_end_and_is_over_at_once() {
        let mark = CreateIntent::of(&resource("www.example.com/A")).unwrap();
        assert_eq!((&mark.until, &mark.fingerprint), (&None, &None));
        assert!(mark.is_over(Timestamp::UNIX_EPOCH));
    }

    #[test]
    fn the_parts_of_a_marked_key_are_read_from_the_right() {
        let now: Timestamp = "2026-01-01T00:00:00Z".parse().unwrap();
        let mark = of("content=a name=b c name=www.example.com type=TXT", now);
        let parts = mark.parts(&["type", "name"]).unwrap();
        assert_eq!(
            parts,
            BTreeMap::from([("name", "www.example.com".to_owned()), ("type", "TXT".to_owned())])
        );
        assert_eq!(of("name=example.com", now).parts(&["name"]).unwrap()["name"], "example.com");
        assert_eq!(mark.parts(&["title"]), None);
    }

    #[test]
    fn what_has_another_image_was_not_made_by_it() {
        let mark = of("name=a", Timestamp::UNIX_EPOCH);
        assert!(mark.makes("0123456789abcdef", Some("fedcba9876543210")));
        assert!(!mark.makes("fedcba9876543210", Some("fedcba9876543210")));
        let without = CreateIntent { fingerprint: None, ..mark };
        assert!(without.makes("fedcba9876543210", Some("fedcba9876543210")));
        assert!(!without.makes("fedcba9876543210", None));
    }

    #[test]
    fn what_is_older_than_the_mark_was_not_made_by_it() {
        let now: Timestamp = "2026-01-01T00:00:00Z".parse().unwrap();
        let mark = of("name=a", now);
        assert!(
            mark.may_have_created(
                &serde_json::json!({"created_on": "2026-01-01T00:00:01.5Z"}),
                "/created_on"
            )
        );
        assert!(
            !mark.may_have_created(&serde_json::json!({"created_on": "2025-12-31T20:00:00Z"}), "/created_on")
        );
        assert!(
            !mark.may_have_created(&serde_json::json!({"created_on": "2026-01-01T03:00:00Z"}), "/created_on")
        );
    }
}
