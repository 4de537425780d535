//! Checks the boundaries between tenants: which namespaces may use an account or a Zone, and what lies outside the
//! operator's scope. Whatever cannot be checked is refused.

use std::sync::Arc;

use kinds::hooks::domain_name::canonical;
use kinds::json::as_items;
use kinds::table::Source;
use kinds::{Reason, Resource};
use serde_json::Value;

use crate::hold::Hold;
use crate::member::has_managed;
use crate::namespace_lists::{ALLOWED_NAMESPACES, has_tenants, includes, is_valid};
use crate::parents::{account, account_id};
use crate::{Lookup, Member, applied_list, hosts, policy, rollback};

/// Fails if the member references a resource that this operator does not watch.
pub(crate) fn ensure_watched(member: &Member) -> Result<(), Hold> {
    let Some(other) = &member.related.unwatched else { return Ok(()) };
    let token = if other.key.namespace.is_empty() { ", or its token Secret," } else { "" };
    let message = format!(
        "{other}{token} is outside this operator's --watch-namespaces or --watch-selector; bring both into the scope \
         of one operator"
    );
    Err(Hold::new(Reason::NotWatched, message))
}

/// Fails unless the member may use the account: its namespace is allowed, or Zones grant it all its hostnames.
pub fn allowed(member: &Member, account: &Resource) -> Result<(), Hold> {
    let Member { kind, object, .. } = member;
    if account.spec["onlyTokens"] == true && !kind.traits().is_credential && kind.secret.is_none() {
        let message =
            format!("CloudflareAccount {} has spec.onlyTokens; refer to another account", account.key());
        return Err(Hold::new(Reason::AccountNotAllowed, message));
    }
    // Otherwise any namespace could use up the account's names and quotas with objects that have no hostname.
    let has_hosts = || {
        has_managed(kind, object)
            || applied_list::lends_account(member)
            || !(kind.hooks.tenancy.hosts)(&object.spec).is_empty()
    };
    ensure_listed(member, account).or_else(|hold| match member.kind.hosts {
        // A Zone grants hostnames, but not the bucket or project behind them.
        _ if member.kind.named_parent().is_some() => Err(hold),
        Some(_) if has_hosts() && hosts::outside_zones(member, &member.object.spec).is_ok() => {
            hosts::ensure_admitted(member, &member.object.spec)
        }
        _ => Err(hold),
    })
}

/// Whether the member's right to its object depends on the object's hostnames or manager, which a deletion must therefore read.
pub fn depends_on_object(member: &Member) -> bool {
    parent_namespace(member).is_some()
        || member.kind.hosts.is_some()
        || member.kind.may_be_taken_over
        || member.kind.fails_if_absent
}

/// Fails unless the account allows the member's namespace. If the parent is in another namespace, that one counts.
pub(super) fn ensure_listed(member: &Member, account: &Resource) -> Result<(), Hold> {
    let (namespace, labels) = match parent_namespace(member) {
        Some(namespace) => (namespace, &member.related.parent_namespace),
        None => (member.object.metadata.namespace.as_str(), &member.related.namespace),
    };
    let selection = &account.spec[ALLOWED_NAMESPACES];
    if selection.is_null() || namespace.is_empty() || includes(selection, namespace, labels)? {
        return ensure_administrator(member, account);
    }
    // Such a resource cannot hold up the deletion of the one that it replaces.
    let warning = if member.kind.holds_data {
        "; if this resource replaces another, retain that one before you delete it"
    } else {
        ""
    };
    let message = format!(
        "CloudflareAccount {} does not list namespace {namespace:?} in spec.allowedNamespaces{warning}",
        account.key()
    );
    Err(Hold::new(Reason::AccountNotAllowed, message))
}

/// Fails if the member's kind is reserved for administrators, and the account does not list its namespace as theirs.
fn ensure_administrator(member: &Member, account: &Resource) -> Result<(), Hold> {
    if member.kind.hooks.tenancy.reach.is_some() {
        return crate::network_grants::ensure_granted(member, account);
    }
    if (member.kind.hooks.tenancy.asks_for_cloudflared)(&member.object.spec) {
        return crate::network_grants::ensure_cloudflared_granted(member, account);
    }
    ensure_in_list(member, account, member.kind.restricted_to)
}

/// Fails if the account has tenants, and this field of it lacks the member's namespace.
pub(crate) fn ensure_in_list(member: &Member, account: &Resource, field: Option<&str>) -> Result<(), Hold> {
    let namespace = &member.object.metadata.namespace;
    let is_unlisted = |field: &&str| {
        has_tenants(account) && !as_items(&account.spec[field]).iter().any(|it| it == namespace)
    };
    let Some(field) = field.filter(is_unlisted) else { return Ok(()) };
    let message = format!(
        "this kind affects every tenant of CloudflareAccount {}; ask its administrator to add {namespace:?} to its spec.{field}",
        account.key()
    );
    Err(Hold::new(Reason::AccountNotAllowed, message))
}

/// Whether an account's namespaces may add raw bindings of this type.
pub fn allows_binding(account: &Resource, binding_type: &str) -> bool {
    !has_tenants(account)
        || as_items(&account.spec["allowedRawBindings"]).iter().any(|it| it == binding_type || it == "*")
}

/// Fails if an account's selector is invalid. The CRD cannot check the syntax of labels.
pub fn ensure_valid_selector(account: &Resource) -> Result<(), Hold> {
    if is_valid(&account.spec[ALLOWED_NAMESPACES]["selector"]) {
        return Ok(());
    }
    let message = "spec.allowedNamespaces.selector has an invalid label, operator or list of values, so no namespace \
                   may use the account; correct it";
    Err(Hold::new(Reason::InvalidAllowedNamespaces, message))
}

/// Fails if the member needs a Secret outside `--secret-namespaces`.
pub(crate) fn ensure_secrets_allowed(member: &Member, account: &Resource) -> Result<(), Hold> {
    let (kind, object) = (member.kind, &member.object);
    if member.settings.secret_namespaces.is_empty() {
        return Ok(());
    }
    let mut inputs = kind.inputs.iter().filter(|input| input.source == Source::Secret);
    let has_own = kind.issued.is_some() && !policy::is_observed(member)
        || inputs.any(|input| input.targets(object).next().is_some());
    let token = kinds::KINDS.iter().find_map(|kind| account.spec[kind.secret?.field]["namespace"].as_str());
    let mut needed = token.into_iter().chain(has_own.then_some(object.metadata.namespace.as_str()));
    let Some(namespace) = needed.find(|namespace| !member.settings.allows_secrets_in(namespace)) else {
        return Ok(());
    };
    let message = format!(
        "this resource needs a Secret in namespace {namespace:?}, which --secret-namespaces does not list; add it there \
         (secretNamespaces in the chart), or use a listed namespace"
    );
    Err(Hold::new(Reason::SecretNamespaceNotAllowed, message))
}

/// Returns the namespace of the member's parent, if it is another one.
#[must_use]
pub fn parent_namespace(member: &Member) -> Option<&str> {
    member.kind.parent()?.other_namespace(&member.object)
}

/// Returns true if a Zone in another namespace does not admit the member's hostnames. Such a member neither blocks the
/// parent's deletion nor claims an object.
#[must_use]
pub fn is_refused(member: &Member) -> bool {
    // An object that belongs to the account does not pass to whoever adopts its zone later.
    let is_peer = member.kind.hosts.is_some()
        && member.related.account.found().is_some_and(|account| ensure_listed(member, account).is_ok());
    !(is_peer && has_managed(member.kind, &member.object))
        && ensure_granted(member).is_err_and(|hold| hold.reason == Reason::ZoneReferenceNotAllowed)
}

/// Fails if a Zone in another namespace does not allow a hostname in the member's spec.
pub(crate) fn ensure_granted(member: &Member) -> Result<(), Hold> {
    hosts::outside_zones(member, &member.object.spec)?;
    ensure_parent_grants(member, &member.object.spec)
}

/// Fails unless the member may use the hostnames of a Cloudflare object.
pub fn ensure_host_granted(member: &Member, live: &Value) -> Result<(), Hold> {
    hosts::ensure_may_take(member, live)?;
    hosts::ensure_still_admitted(member, live)?;
    ensure_parent_grants(member, live)
}

/// Fails if a parent in another namespace does not allow the hostname of `object`, a spec or a Cloudflare object. A
/// missing parent is reported elsewhere.
pub(super) fn ensure_parent_grants(member: &Member, object: &Value) -> Result<(), Hold> {
    let Some(reference) = member.kind.parent().filter(|_| parent_namespace(member).is_some()) else {
        return Ok(());
    };
    let (Some(field), Some(Lookup::Found(parent))) =
        (reference.grants, member.related.references.get(reference.field))
    else {
        return Ok(());
    };
    let zone = GrantingZone { resource: parent, account: member.related.account.found(), field };
    let host_of = |object| (member.kind.hooks.tenancy.host)(object, parent);
    let host = host_of(object);
    match host.as_deref() {
        _ if is_open_to(member, zone.account, &parent.spec[field], |live| host_of(live) == host)? => Ok(()),
        Some(host) if zone.grants_host(member, host)? => Ok(()),
        host => Err(zone.refusal(member, reference.kind, host.unwrap_or("a name outside the zone"))),
    }
}

/// Whether the member's namespace is no tenant and may use this account. It could adopt any object there, so it needs no grant.
pub(super) fn is_insider(member: &Member, account: Option<&Arc<Resource>>) -> Result<bool, Hold> {
    let namespace = &member.object.metadata.namespace;
    match account {
        None => Ok(false),
        Some(_) if member.settings.trusted.is_tenant(namespace) => Ok(false),
        Some(account) if !has_tenants(account) => Ok(true),
        Some(account) => includes(&account.spec[ALLOWED_NAMESPACES], namespace, &member.related.namespace),
    }
}

/// Whether the member may refer to a resource of this account without an entry in its `grants`. If the account admits every
/// namespace, written grants are the only boundary that the user has drawn, so they refuse a new reference: one of a member
/// without an object, or one that `is_in` does not find in its object.
pub(super) fn is_open_to<'m>(
    member: &'m Member,
    account: Option<&Arc<Resource>>,
    grants: &Value,
    is_in: impl Fn(&'m Value) -> bool,
) -> Result<bool, Hold> {
    let is_boundary = !grants.is_null() && account.is_some_and(|account| !has_tenants(account));
    let is_added =
        || !member.object.is_deleting() && member.cloudflare.live.seen().is_some_and(|live| !is_in(live));
    if is_boundary && (member.recorded_id().is_none() || is_added()) {
        return Ok(false);
    }
    is_insider(member, account)
}

/// A Zone, as the resources of other namespaces see it.
pub(super) struct GrantingZone<'z> {
    pub(super) resource: &'z Resource,
    /// Its CloudflareAccount.
    pub(super) account: Option<&'z Arc<Resource>>,
    /// The spec field that has its grants.
    pub(super) field: &'z str,
}

impl GrantingZone<'_> {
    /// Whether one of the grants has both the member's namespace and the host.
    pub(super) fn grants_host(&self, member: &Member, host: &str) -> Result<bool, Hold> {
        for grant in as_items(&self.resource.spec[self.field]) {
            if as_items(&grant["hostnames"])
                .iter()
                .filter_map(Value::as_str)
                .any(|name| covers(&canonical(name), host))
                && includes(
                    &grant["namespaces"],
                    &member.object.metadata.namespace,
                    &member.related.namespace,
                )?
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    pub(super) fn refusal(&self, member: &Member, kind: &str, host: &str) -> Hold {
        let message = format!(
            "{kind} {} does not allow namespace {:?} to use {host}; ask its administrator to add both to spec.{}",
            self.resource.key(),
            member.object.metadata.namespace,
            self.field,
        );
        Hold::new(Reason::ZoneReferenceNotAllowed, message)
    }
}

/// `*.x` covers every name below `x`. A wildcard in `host` is compared as text.
fn covers(name: &str, host: &str) -> bool {
    name == host
        || name.strip_prefix('*').is_some_and(|suffix| suffix.starts_with('.') && host.ends_with(suffix))
}

/// Returns the member's Cloudflare account ID, provided that its namespace is allowed to use the account.
pub fn account_of(member: &Member) -> Result<&str, Hold> {
    let account = account(member)?;
    rollback::ensure_parents_are_intact(member)?;
    allowed(member, account)?;
    account_id(account).ok_or_else(|| {
        Hold::new(Reason::AccountNotReady, format!("CloudflareAccount {} has no account ID", account.key()))
    })
}

/// Returns true if the account's `spec.allowedNamespaces` excludes the member's namespace. If the field is unset, all
/// namespaces are allowed.
pub fn is_barred(member: &Member) -> Result<bool, Hold> {
    let account = account(member)?;
    match allowed(member, account) {
        Ok(()) => Ok(false),
        Err(hold) if hold.reason == Reason::AccountNotAllowed => Ok(true),
        Err(hold) => Err(hold),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::namespace_lists::Labels;
    use crate::namespace_lists::selects;

    #[test]
    fn a_wildcard_covers_every_depth_below_its_name_and_nothing_else() {
        for host in
            ["a.team.example.com", "a.b.team.example.com", "*.team.example.com", "*a.team.example.com"]
        {
            assert!(covers("*.team.example.com", host), "{host}");
        }
        for host in ["team.example.com", "*team.example.com", "ateam.example.com", "*.example.com", "*"] {
            assert!(!covers("*.team.example.com", host), "{host}");
        }
        assert!(!covers("team.example.com", "a.team.example.com"));
    }

    #[test]
    fn an_invalid_selector_matches_nothing() {
        let selects = |expression| selects(&json!({"matchExpressions": [expression]}), &Labels::new());
        assert!(selects(json!({"key": "example.com/team", "operator": "NotIn", "values": ["a"]})));
        assert!(!selects(json!({"key": "team", "operator": "NotIn", "values": []})));
        assert!(!selects(json!({"key": "team ", "operator": "DoesNotExist"})));
        assert!(!selects(json!({"key": "team", "operator": "Lacks"})));
    }
}
