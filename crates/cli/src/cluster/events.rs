//! Reads kflare's Events, which are all that an Ingress or a published Gateway tells about its problems.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use k8s_openapi::api::coordination::v1::Lease;
use k8s_openapi::api::events::v1::Event;
use kinds::json::as_text;
use kinds::{Key, Reason, Resource, names};
use kube::{Api, Client, ResourceExt};
use model::MemberId;
use model::finding::{Finding, Scope};
use operator::limits::NEW_LEADER_PERIOD;
use routing::index::blocked_hosts;
use routing::types::events::{is_about_plain_http, is_about_standby, is_advice_for_host};
use serde_json::Value;
use trace::{Checked, HostCheck};

use super::list::list_where;
use super::{ClusterError, host_check, timed_request};

/// What the commands say while [`Events::is_leader_new`].
pub(crate) const JUST_STARTED: &str =
    "the operator has just started, so its Warnings about Ingresses may be outdated; look again in a minute";

/// Being in sync says nothing about these Warnings.
const OUTLASTING_A_SYNC: [Reason; 3] =
    [Reason::ZoneNotActive, Reason::CertificateNotCovering, Reason::TunnelRenamed];

/// kflare's Events that may still apply.
#[derive(Default)]
pub(crate) struct Events {
    /// By the UID of their object and by their own namespace, newest first.
    by_object: BTreeMap<(String, String), Vec<model::Event>>,
    /// Whether the leader is so new that it may not have reported its Warnings yet.
    pub(crate) is_leader_new: bool,
    /// The value of `kflare.dev/kept-hosts` on the Lease, which is read for the leader anyway.
    pub(crate) kept_hosts: String,
    /// The ID of the default tunnel, which the Lease records.
    pub(crate) default_tunnel: Option<String>,
    /// The hosts of published Gateways that the Lease lists as kept out of DNS.
    pub(crate) blocked_hosts: BTreeSet<String>,
    /// The value of `kflare.dev/host-holders` on the Lease.
    pub(crate) host_holders: Option<String>,
    /// The summary of the last host check, which the Lease has too.
    pub(crate) host_check: Option<HostCheck>,
    /// Whether the user may not read the Lease.
    pub(crate) is_lease_forbidden: bool,
    /// The findings of the host check.
    differences: Vec<(MemberId, model::Event)>,
}

impl Events {
    /// Leaves out the Warnings that were resolved. Those of earlier leaders count until the new one has had time to
    /// repeat them, and no longer, since the restart may have been the fix.
    pub(crate) async fn read(
        client: &Client,
        server: &str,
        apis: &[Api<Event>],
        lease: &Key,
    ) -> Result<Self, ClusterError> {
        let leases = Api::<Lease>::namespaced(client.clone(), &lease.namespace);
        let lease = timed_request(server, format!("Lease {lease}"), leases.get_opt(&lease.name)).await;
        let is_lease_forbidden = matches!(lease, Err(ClusterError::Forbidden { .. }));
        let lease = match lease {
            // The Lease only refines the Events, so a user need not have access to the operator's namespace.
            Err(ClusterError::Forbidden { .. }) => None,
            lease => lease?,
        };
        let annotation = |key: &str| lease.as_ref().and_then(|lease| lease.annotations().get(key)).cloned();
        let kept_hosts = annotation(names::KEPT_HOSTS).unwrap_or_default();
        let (default_tunnel, host_holders) =
            (annotation(names::TUNNEL_TAKEN), annotation(names::HOST_HOLDERS));
        let blocked_hosts = blocked_hosts(&annotation(names::gateway::GATEWAY_MARKS).unwrap_or_default());
        let host_check = lease.as_ref().and_then(host_check::summary);
        let held =
            lease.and_then(|it| it.spec).filter(|it| it.holder_identity.iter().any(|name| !name.is_empty()));
        // Both times are from the operator's clock, which may differ from this machine's.
        let (acquired, renewed) = held.and_then(|it| it.acquire_time.zip(it.renew_time)).unzip();
        let term =
            acquired.as_ref().zip(renewed).map(|(from, to)| to.0.duration_since(from.0).unsigned_abs());
        let is_leader_new = term.is_some_and(|it| it < NEW_LEADER_PERIOD);
        let since = if is_leader_new { None } else { acquired };
        // Most Events of a cluster are the kubelet's.
        let fields = format!("reportingController={}", names::EVENT_CONTROLLER);
        let mut found =
            list_where(apis, server, "events", &fields, |event| event.event_time >= since).await?;
        found.sort_by_key(|it| (it.event_time.clone(), it.resource_version().map(|it| (it.len(), it))));
        let (of_check, found) = found.into_iter().partition(host_check::is_of_host_check);
        let (by_object, differences) = (by_object(found), host_check::findings(of_check));
        Ok(Self {
            by_object,
            is_leader_new,
            kept_hosts,
            default_tunnel,
            blocked_hosts,
            host_holders,
            host_check,
            is_lease_forbidden,
            differences,
        })
    }

    /// Returns the last host check, as far as it counts at that time.
    pub(crate) fn checked(&self, now: Timestamp) -> Checked {
        host_check::judged(self.host_check.as_ref(), &self.differences, now)
    }

    /// Leaves out the Events in other namespaces, because anyone who may create Events there could have written them.
    fn of(&self, Resource { metadata, .. }: &Resource) -> &[model::Event] {
        self.by_object.get(&(metadata.uid.clone(), metadata.namespace.clone())).map_or(&[], Vec::as_slice)
    }

    /// Returns a route's Warnings and states of standbys that still apply, newest first and each with its finding. Also
    /// returns whether an Event or one of its `conditions` says that it is in sync.
    pub(crate) fn standing(&self, route: &Resource, conditions: &[&Value]) -> (Vec<model::Event>, bool) {
        let synced =
            conditions.iter().copied().filter(|condition| condition["type"] == names::gateway::SYNCED);
        let (met, unmet): (Vec<&Value>, Vec<&Value>) =
            synced.partition(|condition| condition["status"] == "True");
        // A condition is current, and so counts as newer than every Event.
        let mut is_before_sync = !met.is_empty() && unmet.is_empty();
        let (mut events, mut reasons) = (Vec::new(), BTreeSet::new());
        for event in self.of(route) {
            if event.reason == Reason::CloudflareSynced {
                is_before_sync = true;
            } else if !is_before_sync
                || OUTLASTING_A_SYNC.contains(&event.reason)
                || is_about_plain_http(event)
                || is_advice_for_host(event)
                || is_about_standby(event.reason)
            {
                reasons.insert(event.reason);
                events.push(event.clone());
            }
        }
        // The Event of a condition may have expired. Its reason then says what it usually means.
        let of_conditions = unmet.into_iter().filter_map(|condition| {
            let (reason, note) =
                (Reason::named(as_text(&condition["reason"]))?, as_text(&condition["message"]));
            let finding = Some(Box::new(Finding::new(reason, Scope::All)));
            (!reasons.contains(&reason)).then(|| model::Event {
                normal: false,
                reason,
                note: note.to_owned(),
                finding,
            })
        });
        let mut seen = BTreeSet::new();
        let standing = of_conditions.chain(events).filter(|event| seen.insert(event.clone())).collect();
        (standing, is_before_sync || !met.is_empty())
    }

    /// Returns the reason and the note of the newest Warning about one host of an object that a DNSPublisher publishes.
    pub(crate) fn of_published(&self, source: &Resource, host: &str) -> Option<(Reason, &str)> {
        let names_host = |finding: &Finding| finding.scope.named().iter().any(|named| named == host);
        let found = self
            .of(source)
            .iter()
            .find(|event| !event.normal && event.finding.as_deref().is_some_and(names_host))?;
        Some((found.reason, &found.note))
    }
}

/// Takes Events from the oldest to the newest.
fn by_object(found: Vec<Event>) -> BTreeMap<(String, String), Vec<model::Event>> {
    let mut all = BTreeMap::<_, Vec<model::Event>>::new();
    for event in found.into_iter().rev() {
        let uid = event.regarding.as_ref().and_then(|object| object.uid.clone()).unwrap_or_default();
        all.entry((uid, event.namespace().unwrap_or_default())).or_default().extend(parse(event));
    }
    all.values_mut().for_each(remove_ended);
    all
}

/// Returns `None` for an Event that neither reports a problem or a state nor ends one.
fn parse(event: Event) -> Option<model::Event> {
    let reason = Reason::named(event.reason.as_deref()?)?;
    let annotated = event.annotations().get(names::FINDING).and_then(|value| Finding::from_annotation(value));
    // The Event about a missing reference is Normal at first, but the host is down from the start.
    let is_early = reason != Reason::WarningResolved && !is_about_standby(reason) && annotated.is_some();
    let normal = event.type_.as_deref() != Some("Warning") && !is_early;
    let finding = match reason {
        Reason::CloudflareSynced => None,
        Reason::WarningResolved => Some(annotated?),
        _ if normal && !is_about_standby(reason) => return None,
        // A later release may store a finding that this one cannot read.
        _ => Some(annotated.unwrap_or_else(|| Finding::new(reason, Scope::All))),
    };
    Some(model::Event {
        normal,
        reason,
        note: event.note.unwrap_or_default(),
        finding: finding.map(Box::new),
    })
}

/// Takes the Events of one object, newest first. Removes each `WarningResolved` with what it ends, and all but the newest
/// state of each standby.
fn remove_ended(events: &mut Vec<model::Event>) {
    let (mut findings, mut standbys) = (BTreeSet::new(), BTreeSet::new());
    events.retain(|event| match (event.reason, event.finding.as_deref()) {
        (Reason::WarningResolved, Some(finding)) => {
            standbys.extend(finding.is_state_of_standby().then(|| finding.scope.clone()));
            findings.insert(finding.clone());
            false
        }
        (reason, Some(finding)) if is_about_standby(reason) => standbys.insert(finding.scope.clone()),
        (_, Some(finding)) => !findings.contains(finding),
        (_, None) => true,
    });
}

#[cfg(test)]
mod tests {
    use model::finding::Impact;
    use serde_json::json;

    use super::*;

    fn event(reason: Reason, note: &str, finding: Option<&Finding>) -> Event {
        let is_normal =
            [Reason::CloudflareSynced, Reason::WarningResolved, Reason::StandbyReady].contains(&reason);
        let annotations =
            BTreeMap::from_iter(finding.map(|finding| (names::FINDING, finding.to_annotation())));
        serde_json::from_value(json!({
            "metadata": { "namespace": "shop", "annotations": annotations },
            "regarding": { "uid": "u" },
            "type": if is_normal { "Normal" } else { "Warning" },
            "reason": reason.name(),
            "note": note,
        }))
        .unwrap()
    }

    #[test]
    fn advice_about_a_login_outlasts_a_sync() {
        let finding = Finding::new(Reason::AnnotationNotEnforced, Scope::host("app.example.com"));
        let mut events = vec![
            event(Reason::AnnotationNotEnforced, "keeps the login", Some(&finding)),
            event(Reason::CloudflareSynced, "synced", None),
        ];
        assert_eq!(standing(events.clone(), &[]).0, ["keeps the login"]);
        events.push(event(Reason::WarningResolved, "resolved", Some(&finding)));
        assert_eq!(standing(events, &[]).0, [""; 0]);
    }

    /// Takes Events from the oldest to the newest, and returns the notes that still apply.
    fn standing(events: Vec<Event>, conditions: &[&Value]) -> (Vec<String>, bool) {
        let mut route = Resource::default();
        (route.metadata.uid, route.metadata.namespace) = ("u".to_owned(), "shop".to_owned());
        let (events, is_synced) =
            Events { by_object: by_object(events), ..Events::default() }.standing(&route, conditions);
        (events.into_iter().map(|event| event.note).collect(), is_synced)
    }

    #[test]
    fn a_warning_ends_by_its_finding() {
        let reason = Reason::BackendUnavailable;
        let [a, b] = ["a.example.com", "b.example.com"].map(|host| Finding::new(reason, Scope::host(host)));
        let events = vec![
            event(reason, "first of a", Some(&a)),
            event(reason, "second of a", Some(&a)),
            event(reason, "second of b", Some(&b)),
            event(reason, "second of b", Some(&b)),
            event(Reason::WarningResolved, "nonsense", Some(&a)),
        ];
        assert_eq!(standing(events, &[]), (vec!["second of b".to_owned()], false));
    }

    #[test]
    fn a_sync_ends_neither_the_state_of_a_zone_nor_that_of_a_standby() {
        let state = |host| Finding::new(Reason::StandbyReady, Scope::host(host));
        let down = Finding { reason: Reason::TunnelDown, impact: Impact::Error, ..state("a.example.com") };
        let events = vec![
            event(Reason::CloudflareSyncFailed, "failed", None),
            event(Reason::ZoneNotActive, "pending", None),
            event(Reason::StandbyReady, "down", Some(&down)),
            event(Reason::StandbyReady, "up", Some(&state("a.example.com"))),
            event(Reason::StandbyNotReady, "older", Some(&state("b.example.com"))),
            event(Reason::StandbyReady, "newer", Some(&state("b.example.com"))),
            event(Reason::WarningResolved, "nonsense", Some(&state("b.example.com"))),
            event(Reason::CloudflareSynced, "synced", None),
        ];
        assert_eq!(standing(events, &[]), (vec!["up".to_owned(), "pending".to_owned()], true));
    }

    #[test]
    fn a_condition_counts_unless_an_event_has_its_reason() {
        let reason = Reason::CloudflareSyncFailed;
        let failed = json!({ "type": names::gateway::SYNCED, "status": "False", "reason": reason.name(), "message": "condition" });
        let annotated = || vec![event(reason, "event", Some(&Finding::new(reason, Scope::All)))];
        assert_eq!(standing(Vec::new(), &[&failed]).0, ["condition"]);
        assert_eq!(standing(annotated(), &[&failed]).0, ["event"]);
        let synced = json!({ "type": names::gateway::SYNCED, "status": "True" });
        assert_eq!(standing(annotated(), &[&synced]), (Vec::new(), true));
    }

    #[test]
    fn an_event_in_another_namespace_is_ignored() {
        let mut foreign = event(Reason::CloudflareSynced, "synced", None);
        foreign.metadata.namespace = Some("other".to_owned());
        let events = vec![event(Reason::BackendUnavailable, "own", None), foreign];
        assert_eq!(standing(events, &[]), (vec!["own".to_owned()], false));
    }
}
