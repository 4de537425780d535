//! Decides whom the policies of an application admit, by trying them on strangers.
//!
//! Tenants can write these objects, so the walk visits each once, and reaching a limit never means that all is well. The same
//! holds for `aliases`, `matcher` and `operator::cache::chain`.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use kinds::json::{as_items, as_text};
use kinds::names::routing::GROUP_KIND;
use kinds::{Resource, duration, names};
use model::finding::Entry;
use serde_json::Value;

use crate::access::Access;
use crate::access_rules::{LoginMethod, Reference, Rules};
use crate::strangers::{Lookup, Matched, Visitors};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Decision {
    Allow,
    Deny,
    Bypass,
    ServiceAuth,
}

/// A reusable policy, or one that belongs to an application.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Policy {
    /// How a message calls it.
    pub(super) title: String,
    pub(super) decision: Decision,
    pub(super) rules: Rules,
    pub(super) needs_approval: bool,
    /// `None` if that of the application applies.
    pub(super) session: Option<Duration>,
}

impl Policy {
    pub(super) fn read(title: String, spec: &Value, namespace: &str) -> Self {
        let decision = match as_text(&spec["decision"]) {
            "deny" => Decision::Deny,
            "bypass" => Decision::Bypass,
            "non_identity" => Decision::ServiceAuth,
            _ => Decision::Allow,
        };
        let needs_approval = spec["approvalRequired"] == true || spec["approval_required"] == true;
        Self { title, decision, rules: Rules::read(spec, namespace), needs_approval, session: session(spec) }
    }
}

/// Reads the session duration of a policy or an application, from a spec or an object of Cloudflare.
pub(super) fn session(holder: &Value) -> Option<Duration> {
    let text = holder["sessionDuration"].as_str().or(holder["session_duration"].as_str())?;
    Some(Duration::from_nanos(duration::nanoseconds(text).ok()?.try_into().ok()?))
}

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Group {
    /// How a message calls it.
    pub(super) title: String,
    pub(super) rules: Rules,
}

/// An entry of an application's list of policies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Listed {
    Own(Policy),
    Reusable(Reference),
}

/// What an application says about who may enter.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Policies {
    pub(super) listed: Vec<Listed>,
    /// The providers that it offers. Empty means all.
    pub(super) providers: Vec<Reference>,
    pub(super) session: Option<Duration>,
    /// Whether they are written from the annotation of a route.
    pub(super) are_from_route: bool,
}

impl Policies {
    pub(super) fn of(application: &Resource) -> Self {
        let namespace = &application.metadata.namespace;
        let listed = |entry: &Value| match entry["name"].as_str() {
            Some(name) if entry.get("decision").is_some() => {
                Listed::Own(Policy::read(format!("its policy {name:?}"), entry, namespace))
            }
            _ => Listed::Reusable(Reference::read(entry, "policyRef", namespace)),
        };
        let providers = as_items(&application.spec["allowedIdps"]).iter();
        Self {
            listed: as_items(&application.spec["policies"]).iter().map(listed).collect(),
            providers: providers
                .map(|entry| Reference::read(entry, "identityProviderRef", namespace))
                .collect(),
            session: session(&application.spec),
            are_from_route: names::is_login(application),
        }
    }
}

/// What the applications of a cluster or of an account can refer to. All of them share one, and it shares its policies and
/// groups with the facts of their resources.
#[derive(Clone, Debug, Default)]
pub(super) struct Directory {
    pub(super) policies: BTreeMap<Reference, Known<Policy>>,
    pub(super) groups: BTreeMap<Reference, Known<Group>>,
    pub(super) providers: BTreeMap<Reference, LoginMethod>,
}

#[derive(Debug)]
pub(super) struct Known<T> {
    pub(super) value: Arc<T>,
    /// Whether Cloudflare has the same.
    pub(super) is_in_sync: bool,
}

impl<T> Known<T> {
    pub(super) fn in_cloudflare(value: T) -> Self {
        Self { value: Arc::new(value), is_in_sync: true }
    }
}

impl<T> Clone for Known<T> {
    fn clone(&self) -> Self {
        Self { value: Arc::clone(&self.value), ..*self }
    }
}

impl Directory {
    pub(super) fn policy(&self, reference: &Reference) -> Option<&Policy> {
        Some(&self.policies.get(reference)?.value)
    }
}

impl Lookup for Directory {
    fn group(&self, reference: &Reference) -> Option<&Rules> {
        Some(&self.groups.get(reference)?.value.rules)
    }

    fn login_method(&self, provider: &Reference) -> Option<LoginMethod> {
        self.providers.get(provider).copied()
    }
}

/// Whom an application admits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Admission {
    pub(super) entry: Entry,
    pub(super) access: Access,
    /// Names the policy that decides. Empty if there is nothing to say.
    pub(super) why: String,
    /// Whether strangers get through a policy that looks as if it kept them out.
    pub(super) is_open: bool,
    /// The warning for its first policy that nobody can meet.
    pub(super) unmeetable: Option<String>,
}

impl Admission {
    fn new(entry: Entry, access: Access, policy: &Policy, effect: &str) -> Self {
        let is_open = entry < Entry::Unknown && policy.decision != Decision::Bypass;
        Self { entry, access, why: format!("{} {effect}", policy.title), is_open, unmeetable: None }
    }

    const fn closed(entry: Entry) -> Self {
        Self { entry, access: Access::Protected, why: String::new(), is_open: false, unmeetable: None }
    }

    /// Whether every request is denied although a policy is meant to match some.
    pub(super) fn locks_out(&self) -> bool {
        self.entry == Entry::Nobody && self.unmeetable.is_some()
    }

    fn unknown(policy: &Policy) -> Self {
        let effect = "depends on a group or a login method that is not in this cluster, or on an unknown type of rule, and may admit anybody";
        Self::new(Entry::Unknown, Access::Unknown, policy, effect)
    }
}

/// The strangers who get as far as a policy, by their login method. It is unknown whether they do if their provider is.
type LoggedIn<'p> = BTreeMap<LoginMethod, (Visitors<'p>, Matched)>;

/// Returns the strangers who can log in with the providers that an application offers.
fn logged_in<'p>(policies: &Policies, lookup: &'p Directory) -> LoggedIn<'p> {
    let mut offered =
        Vec::from_iter(policies.providers.iter().map(|provider| match lookup.login_method(provider) {
            Some(method) => (method, Matched::All),
            None => (LoginMethod::PIN, Matched::Unknown),
        }));
    if offered.is_empty() {
        // An administrator can add the PIN to the account at any time.
        offered.extend(
            lookup.providers.values().copied().chain([LoginMethod::PIN]).map(|method| (method, Matched::All)),
        );
    }
    // Of two entries for one method, the map keeps the later and so the more certain.
    offered.sort();
    let open = offered.into_iter().filter(|(method, _)| *method != LoginMethod::Closed);
    open.map(|(method, reach)| (method, (Visitors::new(Some(method), lookup), reach))).collect()
}

/// Returns whom a policy with the decision `allow` admits.
fn allowed<'p>(policy: &'p Policy, logged_in: &mut LoggedIn<'p>) -> Admission {
    let results = logged_in.iter_mut().map(|(method, (strangers, reach))| {
        (strangers.matched_by(&policy.rules).min(*reach), *method, strangers.group_in(&policy.rules))
    });
    match results.max_by_key(|(matched, method, _)| (*matched, *method == LoginMethod::PIN)) {
        Some((matched @ (Matched::Part | Matched::All), LoginMethod::Open(needed), group)) => {
            let effect = match (policy.rules.mail_provider(), group) {
                (Some(domain), _) if matched == Matched::Part => {
                    format!("admits anybody with an address at {domain}")
                }
                _ if matched == Matched::Part && policy.rules.checks_device() => {
                    format!("admits anybody with {needed} if the free WARP app passes its posture check")
                }
                (_, Some(group)) => format!("admits anybody with {needed} through {GROUP_KIND} {group}"),
                (_, None) => format!("admits anybody with {needed}"),
            };
            Admission::new(Entry::Anybody, Access::Partial, policy, &effect)
        }
        Some((Matched::Unknown, ..)) => Admission::unknown(policy),
        _ => Admission::closed(Entry::Login),
    }
}

/// Returns whom a policy admits that asks for no login, and matches these strangers.
fn without_login<'p>(policy: &'p Policy, matched: Matched, inside: &mut Visitors<'p>) -> Admission {
    let (entry, access, effect) = match (policy.decision == Decision::Bypass, matched) {
        (_, Matched::Unknown) => return Admission::unknown(policy),
        (false, Matched::Nobody) if inside.matched_by(&policy.rules) >= Matched::Part => {
            (Entry::Login, Access::Partial, "admits some addresses without a login")
        }
        (false, Matched::Nobody) => return Admission::closed(Entry::Login),
        (true, Matched::Nobody) => (Entry::Login, Access::Partial, "lets some visitors bypass Access"),
        (_, Matched::Part) if policy.rules.checks_device() => (
            Entry::Public,
            Access::Partial,
            "admits everyone without a login if the free WARP app passes its posture check",
        ),
        (true, _) if policy.rules.has_exceptions() => {
            (Entry::Public, Access::Partial, "lets most visitors bypass Access")
        }
        (true, Matched::Part) => {
            (Entry::Public, Access::Partial, "lets everyone in a country or network bypass Access")
        }
        (true, Matched::All) => (Entry::Public, Access::Public, "lets everyone bypass Access"),
        (false, Matched::Part) if !policy.rules.has_exceptions() => {
            (Entry::Public, Access::Partial, "admits everyone in a country or network without a login")
        }
        (false, _) => (Entry::Public, Access::Partial, "admits everyone without a login"),
    };
    Admission::new(entry, access, policy, effect)
}

/// Returns whom the most open policy of an application admits. The Warning, the trace and the plan all ask this function.
pub(super) fn admission(policies: &Policies, directory: &Directory) -> Admission {
    let (mut anonymous, mut logged_in) = (Visitors::new(None, directory), logged_in(policies, directory));
    let mut inside = Visitors::inside(directory);
    let (mut everybody, mut unmeetable) = (Visitors::and_users(directory), None);
    let mut most_open = Admission::closed(Entry::Nobody);
    for listed in &policies.listed {
        let policy = match listed {
            Listed::Own(policy) => Some(policy),
            Listed::Reusable(reference) => directory.policy(reference),
        };
        if let Some(policy) = policy
            && let Some((why, is_in_group)) = everybody.contradiction(&policy.rules)
        {
            let place = if is_in_group { "in a group that it needs, " } else { "" };
            unmeetable
                .get_or_insert_with(|| format!("{} applies to nobody, because {place}{why}", policy.title));
            continue;
        }
        let next = match policy {
            Some(policy) if policy.decision == Decision::Deny => {
                // The first policy that matches a user decides.
                logged_in.retain(|_, (strangers, _)| strangers.matched_by(&policy.rules) != Matched::All);
                continue;
            }
            Some(policy) if policy.decision == Decision::Allow => allowed(policy, &mut logged_in),
            Some(policy) => without_login(policy, anonymous.matched_by(&policy.rules), &mut inside),
            None => Admission {
                entry: Entry::Unknown,
                access: Access::Unknown,
                why: "one of its policies is not in this cluster, and may be a bypass".to_owned(),
                is_open: false,
                unmeetable: None,
            },
        };
        if (next.entry, next.access) < (most_open.entry, most_open.access) {
            most_open = next;
        }
    }
    if most_open.entry == Entry::Nobody {
        unmeetable = unmeetable.map(|why| format!("every request is denied: {why}"));
    }
    Admission { unmeetable, ..most_open }
}
