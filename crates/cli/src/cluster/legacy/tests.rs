//! Keeps the reader of messages in step with the typed facts.

use plan::dns::InactiveZone;
use plan::routing::model::Notice;
use plan::routing::source::RouteSource;

use super::*;

const HOST: &str = "a.example.com";

fn assert_agrees(notice: &Notice) {
    // An older operator delays no Warning.
    let expected = Finding { awaits_reference: false, ..notice.finding() };
    assert_eq!(
        Finding { awaits_reference: false, ..finding(notice.reason(), &notice.to_string()) },
        expected,
        "{notice}"
    );
}

#[test]
fn the_text_of_a_notice_about_a_host_gives_its_finding() {
    let (kind, host, why) = ("Ingress", || HOST.to_owned(), || "no".to_owned());
    let route = || RouteSource::of(kind).unwrap().key(kinds::Key::new("shop", "web"));
    let zone = || "example.com".to_owned();
    for notice in [
        Notice::PathConflict { host: host(), path: why(), winner: route() },
        Notice::PathConflict { host: String::new(), path: why(), winner: route() },
        Notice::PathOverruled { host: host(), path: why(), winner: route() },
        Notice::DuplicatePath { kind, host: host(), path: why(), differs: true },
        Notice::CanaryIgnored { kind, host: host(), stable: route() },
        Notice::HostDefaultConflict { host: host(), winner: route() },
        Notice::NoZone { host: host() },
        Notice::DnsConflict { kind, host: host(), why: why() },
        Notice::DnsRefused { host: host(), why: why() },
        Notice::DnsRejected { host: host(), why: why() },
        Notice::DnsNotChanged { host: host(), why: why() },
        Notice::ZoneFull { hosts: vec![host()], zone: zone(), limit: 200 },
        Notice::ZoneFull { hosts: vec![host(), zone()], zone: zone(), limit: 200 },
        Notice::HostClaimed { kind, host: host() },
        Notice::HostElsewhere { kind, host: host(), winner: route(), tunnel: why() },
        Notice::CertificateDepth { host: host(), zone: zone() },
        Notice::HostNotAllowed { host: host(), route: route() },
        Notice::HostAddedTooLate { kind, host: host(), other: route() },
        Notice::HostFiltered { host: host() },
        Notice::NotRemoved { host: host(), why: why() },
        Notice::RemovalWaits { host: host(), why: why() },
        Notice::MoveWaits(host()),
    ] {
        assert_agrees(&notice);
    }
}

#[test]
fn the_text_of_a_notice_about_a_zone_or_a_whole_route_gives_its_finding() {
    let (why, zone) = (|| "no".to_owned(), || "example.com".to_owned());
    let route = RouteSource::of("Ingress").unwrap().key(kinds::Key::new("shop", "web"));
    let inactive = |state: &str| {
        let warning = format!("zone \"example.com\" is {state}, so visitors do not reach the tunnel");
        Notice::ZoneInactive(InactiveZone { name: zone(), is_paused: state == "paused", warning })
    };
    let failed = |message: &str, zone, is_rate_limited| Notice::SyncFailed {
        message: message.to_owned(),
        zone,
        is_rate_limited,
    };
    let limited = cf_api::error::RATE_LIMITED_UNTIL;
    for notice in [
        inactive("paused"),
        inactive("pending"),
        failed("cannot read the rules: 500", None, false),
        failed(&format!("cannot read the rules: {limited} noon"), None, true),
        failed("cannot write records of zone example.com: 500", Some(zone()), false),
        failed("cannot list the records of zone example.com with a token: 403", Some(zone()), false),
        failed(&format!("cannot write records of zone example.com: {limited} noon"), Some(zone()), true),
        Notice::TagsIgnored(zone()),
        Notice::Misplaced(why()),
        Notice::Invalid(why()),
        Notice::LookupFailed(why()),
        Notice::TunnelHeld(route.member()),
        Notice::DefaultConflict { winner: route },
        Notice::ForeignRules(why()),
        Notice::TunnelInUse { hosts: why(), forget: None },
        Notice::TunnelOfOwner { other: why(), forget: why() },
        Notice::Kept(why()),
        Notice::RulesOverwritten,
        Notice::TunnelDeleted(why()),
        Notice::AddressContested { manager: why(), address: why(), flags: "--flag" },
        Notice::NotWritten(why()),
        Notice::DeletionFrozen(why()),
        Notice::StillPublic(why()),
        Notice::Released("Ingress", "its class"),
        Notice::Rival(why()),
        Notice::NoTunnel("Ingress", why()),
        Notice::ConnectorUnavailable(why()),
        Notice::ConfigurationNotApplied(why()),
        Notice::Synced,
    ] {
        assert_agrees(&notice);
    }
}

#[test]
fn the_state_of_a_standby_says_who_serves_the_host() {
    let read = |place: &str| {
        let state = finding(
            Reason::StandbyReady,
            &format!("host {HOST:?} is served by {place}; the standby is ready"),
        );
        assert_eq!((state.step, &state.scope), (Step::Cluster, &Scope::host(HOST)));
        (state.reason, state.impact)
    };
    assert_eq!(read("this cluster"), (Reason::StandbyReady, Impact::Advice));
    assert_eq!(read("cluster blue through tunnel \"blue\""), (Reason::StandbyReady, Impact::Elsewhere));
    assert_eq!(
        read("cluster blue through tunnel \"blue\", which is down"),
        (Reason::TunnelDown, Impact::Error)
    );
}

#[test]
fn the_ready_message_of_a_resource_gives_its_remark() {
    let read = |status: &str, reason: &str, message: &str| {
        let ready =
            serde_json::json!({ "type": "Ready", "status": status, "reason": reason, "message": message });
        let stored = Resource { status: serde_json::json!({ "conditions": [ready] }), ..Resource::default() };
        let resource = with_finding(kinds::kind("DNSRecord").unwrap(), stored);
        plan::model::finding::of_resource(&resource).map(|(remark, _)| remark)
    };
    let warned = |warning: &str| read("True", "Synced", &format!("it is in sync; {warning}"));
    let limited = cf_api::error::RATE_LIMITED_UNTIL;
    assert_eq!(read("True", "Synced", "it is in sync"), None);
    assert_eq!(read("True", "Paused", "it is paused; resume it"), None);
    assert_eq!(warned("add a policy"), Some(Remark::Advice));
    assert_eq!(warned(names::ZONE_IS_PAUSED), Some(Remark::ZonePaused));
    assert_eq!(warned(plan::registry::UNWRITTEN), Some(Remark::RegistryUnwritable));
    assert_eq!(warned(limited), Some(Remark::RateLimited));
    assert_eq!(read("False", "APIError", limited), Some(Remark::RateLimited));
    assert_eq!(read("False", "AlreadyExists", "cannot create the record"), Some(Remark::Collision));
    assert_eq!(read("False", "AlreadyExists", "the record exists; adopt it"), None);
    assert_eq!(read("False", "APIError", "cannot create the record"), None);
}

#[test]
fn the_permission_of_every_kind_is_read_back_from_its_message() {
    for permission in kinds::KINDS.iter().map(|kind| kind.permissions.read) {
        let message = format!("cannot read it{NEEDS_PERMISSION}{permission}: 403");
        assert_eq!(missing_permission(&message), Some((permission.name, permission.on)));
    }
}
