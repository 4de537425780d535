//! Defines [`Source`], the DNS records that one Kubernetes object asks for.
//!
//! An object that kflare does not fully understand changes no record. Its records stay, and a Warning names the cause.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use kinds::{Key, Reason, Resource, names};
use model::dns::{AllowedNamespaces, LiveRecord, host, is_address, is_reserved_name, neighbours};
use model::published::{Problem, WhyKept};
use model::{RouteKey, policy};

use super::config_maps::CONFIG_MAP;
use super::settings::PublisherSettings;
use super::targets::{Target, has_target, likely_mistake, normalized};
use crate::types::is_observed;

/// The records of one name and type.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct RecordSet {
    /// The name, in lower case.
    pub host: String,
    /// The type.
    pub kind: &'static str,
    /// One record for each, with the priority in front if the type has one.
    pub targets: BTreeSet<String>,
    /// Whether the records are proxied.
    pub proxied: bool,
    /// Whether `proxied` is only the default for a field that was left blank, so that it must not turn a proxy off.
    pub(super) is_proxied_blank: bool,
    pub(super) ttl: Option<u64>,
    pub(super) comment: Option<String>,
    pub(super) tags: Option<BTreeSet<String>>,
}

impl RecordSet {
    /// Whether it gives its host to a tunnel or a Worker.
    pub(super) fn is_web_only(&self) -> bool {
        self.targets.iter().any(|target| neighbours::is_web_only(self.kind, target))
    }
}

/// What one object asks for.
#[derive(Clone, Debug)]
pub struct Source {
    /// The object.
    pub key: RouteKey,
    /// The records that it asks for.
    pub sets: Vec<RecordSet>,
    /// The hosts whose records stay as they are, each with the cause.
    pub kept: BTreeMap<String, WhyKept>,
    /// The names that should get requests, but are no hostnames, as they are written. Each counts as a host that is down.
    pub invalid_hosts: Vec<String>,
    /// Why all records that were made for it stay, whichever hosts it names now.
    pub(super) frozen: Option<WhyKept>,
    /// Whether it has a name that cannot be published. Its other hosts then keep the values that it no longer has.
    pub(super) has_unknown_name: bool,
    pub(super) created: Timestamp,
    pub(super) is_observed: bool,
    /// The value of `kflare.dev/allowed-namespaces`.
    pub(super) grants: AllowedNamespaces,
    /// The value of `kflare.dev/reconcile-at`.
    pub(super) reconcile_at: Option<String>,
    pub(super) problems: Vec<Problem>,
}

/// Names such as those of DKIM keys get none.
pub(super) fn gets_requests(host: &str) -> bool {
    !host.split('.').any(|label| label.starts_with('_'))
}

/// Removes the scheme, port and path that were written with a hostname, which would hide its domain.
fn host_in_url(text: &str) -> &str {
    let rest = text.split_once("://").map_or(text, |(_, rest)| rest);
    rest.split([':', '/']).next().unwrap_or(rest)
}

impl Source {
    /// Starts with no records.
    pub(super) fn new(kind: &'static str, object: &Resource) -> Self {
        let Key { namespace, name } = object.key();
        Self {
            key: RouteKey { namespace, name, kind },
            sets: Vec::new(),
            kept: BTreeMap::new(),
            invalid_hosts: Vec::new(),
            frozen: None,
            has_unknown_name: false,
            created: object.metadata.creation_timestamp.unwrap_or(Timestamp::MAX),
            is_observed: is_observed(object),
            grants: AllowedNamespaces::of(object).unwrap_or_default(),
            reconcile_at: object.annotation(names::RECONCILE_AT).map(str::to_owned),
            problems: Vec::new(),
        }
    }

    /// Adds the record sets of one host.
    pub(super) fn add(
        &mut self,
        settings: &PublisherSettings,
        host: &str,
        targets: Vec<Target<'_>>,
        attributes: &Result<RecordSet, String>,
    ) {
        let is_valid = self.check_name(host);
        if !settings.includes(host) && (is_valid || !settings.includes(host_in_url(host))) {
            return;
        }
        if !is_valid && gets_requests(host) && targets.iter().all(|target| is_address(target.kind)) {
            self.invalid_hosts.push(host.to_owned());
        }
        if !is_valid || is_reserved_name(host) {
            let message = "it is invalid or reserved; use a name such as app.example.com";
            return self.warn(host, Reason::TransformFailed, message);
        }
        if settings.spec.registry.is_ambiguous(host) {
            return self.refuse(host, "its TXT record would be that of a wildcard; use another name");
        }
        let attributes = match attributes {
            Ok(attributes) => attributes,
            Err(why) => return self.refuse(host, why),
        };
        if targets.is_empty() {
            self.kept.insert(host.to_owned(), WhyKept::Because("it has no address or target".to_owned()));
            return;
        }
        // A list gives each record its own type, which the default targets must not replace.
        let is_forced = settings.spec.force_default_targets && self.key.kind != CONFIG_MAP.kind;
        let targets = if is_forced { settings.default_targets() } else { targets };
        if targets.is_empty() {
            // The ConfigMap with the default targets is missing, which the publisher reports.
            self.kept.insert(host.to_owned(), WhyKept::Known);
            return;
        }
        let mut by_type: BTreeMap<&'static str, BTreeSet<String>> = BTreeMap::new();
        for Target { kind, value } in targets {
            if !settings.types.contains(&kind) || !settings.allows_target(value) {
                continue;
            }
            let Some(target) = normalized(kind, value) else {
                return self
                    .refuse(host, &format!("{value:?} is no valid target for type {kind}; correct it"));
            };
            if let Some(why) = likely_mistake(kind, &target) {
                return self.refuse(host, &format!("the target {value:?} {why}"));
            }
            by_type.entry(kind).or_default().insert(target);
        }
        for (kind, targets) in by_type {
            let proxied = attributes.proxied && is_address(kind);
            // The TTL of a proxied record is always automatic.
            let ttl = if proxied { None } else { attributes.ttl };
            self.sets.push(RecordSet {
                host: host.to_owned(),
                kind,
                targets,
                proxied,
                ttl,
                ..attributes.clone()
            });
        }
    }

    /// Returns true if a name is well-formed. Otherwise the object loses no record.
    pub(super) fn check_name(&mut self, host: &str) -> bool {
        let is_valid = host::read(host).is_some();
        if !is_valid {
            self.keep_for_unknown_name(format!("the host {host:?} is invalid; correct it"));
        }
        is_valid
    }

    /// Deletes none of the object's records, because one of its names may be a typo for a name that has some.
    pub(super) fn keep_for_unknown_name(&mut self, why: String) {
        self.frozen.get_or_insert(WhyKept::Because(why));
        self.has_unknown_name = true;
    }

    /// Returns true if the records that were made for it at a host stay, although it does not ask for them.
    pub(super) fn keeps(&self, host: &str) -> bool {
        self.has_unknown_name
            || self.kept.contains_key(host)
            || (self.frozen.is_some() && !self.asks_for(host))
    }

    /// Applies the object's pause, once all its records are added.
    pub(super) fn finish(mut self, object: &Resource) -> Self {
        let has_invalid_policy =
            self.is_observed && object.annotation(names::MANAGEMENT_POLICY) != Some(policy::OBSERVE);
        if policy::is_paused(object) || has_invalid_policy {
            self.freeze();
        }
        self.sets.shrink_to_fit();
        self
    }

    /// The hosts that the object names. A host is repeated for each of its types.
    pub(super) fn hosts(&self) -> impl Iterator<Item = &String> {
        self.sets.iter().map(|set| &set.host).chain(self.kept.keys())
    }

    /// The record sets that requests depend on.
    pub fn addresses(&self) -> impl Iterator<Item = &RecordSet> {
        self.sets.iter().filter(|set| is_address(set.kind) && gets_requests(&set.host))
    }

    pub(super) fn sets_of<'s>(&'s self, host: &str) -> impl Iterator<Item = &'s RecordSet> {
        self.sets.iter().filter(move |set| set.host == host)
    }

    pub(super) fn asks_for(&self, host: &str) -> bool {
        self.sets_of(host).next().is_some()
    }

    /// Returns true if it asks for the name, type and value of a record.
    pub(super) fn asks_for_value(&self, record: &LiveRecord) -> bool {
        let sets = self.sets_of(&record.name).filter(|set| set.kind == record.kind);
        sets.flat_map(|set| &set.targets).any(|target| has_target(record, target))
    }

    pub(super) fn namespace(&self) -> &str {
        &self.key.namespace
    }

    /// Returns a warning for this object. An empty `host` makes it one about the whole object.
    pub(super) fn problem(&self, host: &str, reason: Reason, text: &str) -> Problem {
        Problem::new(Some(self.key.member()), host, reason, text)
    }

    pub(super) fn warn(&mut self, host: &str, reason: Reason, text: &str) {
        self.problems.push(self.problem(host, reason, text));
    }

    /// Warns about the whole object.
    pub(super) fn warn_object(&mut self, reason: Reason, text: &str) {
        self.warn("", reason, text);
    }

    /// Leaves all records of the object as they are. The caller gives the warning, if one is needed.
    pub(super) fn freeze(&mut self) {
        self.kept.extend(self.sets.drain(..).map(|set| (set.host, WhyKept::Known)));
        self.invalid_hosts.clear();
        self.frozen = Some(WhyKept::Known);
    }

    /// Leaves the records of one host as they are, with a warning.
    pub(super) fn refuse(&mut self, host: &str, why: &str) {
        self.kept.insert(host.to_owned(), WhyKept::Known);
        self.warn(host, Reason::TransformFailed, &format!("its records are left as they are, because {why}"));
    }
}
