//! Compares the assembled rules of a tunnel with its live configuration.
//!
//! Cloudflare replaces the whole list on each write, so kflare never writes a configuration that it could not read.

use std::borrow::Borrow;
use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;

use kinds::cloudflared::{Configuration, ValidationError};
use model::Lookup;
use serde::{Serialize, Serializer};
use serde_json::{Value, json};

use super::live::LiveRule;
use super::rule::TunnelRule;
use super::rules::live_rules;
use crate::types::{Exposed, NOT_FOUND};

/// The planned change to the configuration of a tunnel.
#[derive(Clone, Debug, PartialEq)]
pub enum Change {
    /// The configuration is in sync.
    Nothing,
    /// The configuration could not be read, so it is not written.
    Unknown(String),
    /// The configuration is replaced.
    Put {
        /// The live rules that the write removes or changes.
        removed: Vec<Value>,
        /// The positions of the rules that may differ from the live ones.
        changed: Range<usize>,
    },
}

/// Computes the write that gives the tunnel the `wanted` rules.
#[must_use]
pub fn change(live: &Lookup<impl Borrow<Value>>, wanted: &[TunnelRule]) -> Change {
    let (config, standing) = match live {
        Lookup::Unknown(why) => return Change::Unknown(why.clone()),
        Lookup::Unread => return Change::Unknown("the configuration has not been read yet".to_owned()),
        Lookup::Missing => (None, &[][..]),
        Lookup::Found(config) => (config.borrow().as_object(), live_rules(config.borrow())),
    };
    let (old, new) = differing(standing, wanted);
    if !differs(config.map(|_| old), new) {
        return Change::Nothing;
    }
    // Use a set keyed by content, because an edit can change thousands of rules.
    let text = |rule: &Value| serde_json::to_string(&Vec::from_iter(fields(rule))).unwrap_or_default();
    let stays: BTreeSet<String> = new.iter().map(|rule| text(&rule.to_json())).collect();
    let removed = old.iter().filter(|rule| !stays.contains(&text(rule))).cloned().collect();
    let start = new.first().and_then(|first| wanted.element_offset(first)).unwrap_or_default();
    Change::Put { removed, changed: start..start + new.len() }
}

/// Whether the `wanted` rules need a write. `live` is `None` if the tunnel has no configuration.
pub(crate) fn differs(live: Option<&[Value]>, wanted: &[TunnelRule]) -> bool {
    match live {
        // An unused tunnel needs no configuration.
        None => wanted.len() > 1 || wanted.iter().any(|rule| rule.service != NOT_FOUND),
        Some(live) => !matches!(differing(live, wanted), ([], [])),
    }
}

/// A tunnel's live configuration with other rules. It is serialized rule by rule, because thousands of rules take
/// megabytes as a [`Value`].
#[derive(Serialize)]
pub struct NewConfig<'a, R = TunnelRule> {
    #[serde(rename = "ingress")]
    rules: &'a [R],
    #[serde(flatten)]
    others: BTreeMap<&'a String, &'a Value>,
}

impl<'a, R: Serialize> NewConfig<'a, R> {
    /// Preserves all other fields of the `live` configuration.
    pub fn new(live: Option<&'a Value>, rules: &'a [R]) -> Self {
        let fields = live.and_then(Value::as_object).into_iter().flatten();
        Self { rules, others: fields.filter(|(name, _)| *name != "ingress").collect() }
    }

    /// Fails if cloudflared would reject the settings, the `changed` rules or the last rule. The others are live already,
    /// and compiling their paths again would make each edit of a large tunnel expensive. They are compiled only if the
    /// change could take the whole list over a limit on its size.
    pub fn validate(&self, changed: &Range<usize>) -> Result<(), ValidationError> {
        let count = self.rules.len();
        let part = self.rules.iter().enumerate().filter(|(at, _)| changed.contains(at) || at + 1 == count);
        let part = NewConfig { rules: &Vec::from_iter(part.map(|it| it.1)), others: self.others.clone() };
        if changed.len() * 2 < count && Configuration::read(&json!(part)).is_ok_and(|it| it.scales_to(count))
        {
            return Ok(());
        }
        // The error names a rule by its position in the whole list.
        Configuration::read(&json!(self)).map(drop)
    }
}

impl Serialize for TunnelRule {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.to_json().serialize(serializer)
    }
}

impl TunnelRule {
    /// Whether a live rule equals this one, apart from its empty fields.
    pub(crate) fn is(&self, live: &Value) -> bool {
        if let Some(kept) = &self.kept {
            return fields(kept).eq(fields(live));
        }
        let (host, path, origin) = (self.host.as_deref(), self.path.as_deref(), self.origin.as_ref());
        let texts = [host, path, Some(&self.service)].into_iter().flatten().filter(|text| !text.is_empty());
        fields(live).count() == texts.count() + origin.into_iter().filter(|it| is_set(it)).count()
            && fields(live).all(|(name, value)| match name {
                "hostname" => host.is_some_and(|host| value == host),
                "path" => path.is_some_and(|path| value == path),
                "service" => *value == self.service,
                name => name == "originRequest" && origin == Some(value),
            })
    }
}

/// Returns both lists without the rules that they begin and end with in common.
pub(crate) fn differing<'l, 'w>(
    mut live: &'l [Value],
    mut wanted: &'w [TunnelRule],
) -> (&'l [Value], &'w [TunnelRule]) {
    while let ([old, olds @ ..], [new, news @ ..]) = (live, wanted)
        && new.is(old)
    {
        (live, wanted) = (olds, news);
    }
    while let ([olds @ .., old], [news @ .., new]) = (live, wanted)
        && new.is(old)
    {
        (live, wanted) = (olds, news);
    }
    (live, wanted)
}

/// The fields of a rule that are neither null nor empty, sorted by name.
pub(crate) fn fields(rule: &Value) -> impl Iterator<Item = (&str, &Value)> {
    let members = rule.as_object().into_iter().flatten().map(|(name, value)| (name.as_str(), value));
    members.filter(|(_, value)| is_set(value))
}

fn is_set(value: &Value) -> bool {
    match value {
        Value::Null => false,
        Value::String(text) => !text.is_empty(),
        Value::Object(members) => !members.is_empty(),
        _ => true,
    }
}

/// Returns the `removed` rules whose host no known route lists. Their removal is only inferred, so an incomplete list
/// of routes could have caused it.
#[must_use]
pub fn derived<'r>(removed: &'r [Value], all: &[Arc<Exposed>]) -> Vec<&'r Value> {
    let listed = LazyCell::new(|| BTreeSet::from_iter(all.iter().flat_map(|one| one.named_hosts())));
    let is_listed = |rule: &LiveRule<'_>| rule.host.map_or(!all.is_empty(), |host| listed.contains(host));
    removed.iter().filter(|rule| !is_listed(&LiveRule::read(rule))).collect()
}
