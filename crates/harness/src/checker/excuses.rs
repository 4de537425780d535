//! The one list of excuses: the situations in which a checker accepts what its rule forbids.
//!
//! A checker asks for an excuse only after it has found a violation, and only for that object and time. So the count of an
//! excuse is the number of runs that would fail without it.
//!
//! Each excuse has a test that plants a similar fault, and ends with `assert_refused`.

use std::cell::RefCell;
use std::collections::BTreeSet;

macro_rules! excuses {
    ($($name:ident: $text:literal,)*) => {
        /// A reason to accept a violation.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Excuse {
            $(#[doc = $text] $name,)*
        }

        impl Excuse {
            /// Every excuse.
            pub const ALL: &[Self] = &[$(Self::$name),*];

            /// Describes the situation.
            #[must_use]
            pub const fn text(self) -> &'static str {
                match self {
                    $(Self::$name => $text,)*
                }
            }
        }
    };
}

excuses! {
    // An injected fault, latency or a wrong clock misled kflare.
    Race: "a write missed a change that came just before it, because of latency or a recent fault",
    WrongClock: "the clock was wrong by over five minutes while a create was unconfirmed",
    Tie: "two owners wrote to one free host or adopted one record at the same moment, and one DNSRecord got it",
    LostSource: "a DNSRecord lost its source while its create or adoption was unconfirmed, and its record stayed",
    // A person removed what kflare relies on.
    HandEdit: "a person changed the label, status, annotation or finalizer that recorded the object",
    DashboardEdit: "a dashboard edit removed the proof that kflare had created the object",
    Unreachable: "an object stayed because its resource had lost its account, zone or host",
    NoToken: "a finalizer stayed while the account or Tunnel could not be used",
    ForgottenTunnel: "a host stayed on the tunnel of a forgotten cluster, and a newer route or resource reported the conflict",
    ForgottenHolder: "a record or private route was left behind on the tunnel of a forgotten cluster",
    RenamedOwner: "a cluster wrote to an object that it had held for a day beside a lost cluster with its former owner ID",
    UnreadyParent: "a rebuilt resource lacked its object, because a resource that it refers to was not Ready",
    // The outcome is the safe one.
    HeldElsewhere: "a deletion waited for what another cluster has, or for a stopped cluster that may be lost",
    Kept: "an object stayed because its Namespace was deleted, and the Lease remembers it",
    FreedTunnel: "a stopped operator had not taken the tunnel that another cluster had just given up",
    LostPosition: "a stopped operator had not noticed that another cluster had deleted the rule in a position",
    WaitingDeletion: "a resource whose deletion waited updated an object that a peer holds too",
    CannotServe: "an object on its deleter's tunnel was deleted beside a peer that was silent, or whose tunnel was down",
    Retry: "a failing resource was retried while everything else was idle",
    EmptiedList: "a namespace that was kept out removed the last redirects from its own list",
    RefusedRoute: "a route got no rule for a host that another namespace asks for, and said so in a Warning",
    HeldHost: "with host ownership, a route was not served at a host that another namespace holds, or that its Zone does not grant",
    Disabled: "a disabled resource was Ready while a resource that it refers to was not",
    BlockedAdoption: "an adoption was refused, because it would remove conditions that the spec omits",
    OmittedField: "a field that the spec omits had a value that kflare had not set for this resource",
    DeletedLogin: "a host had no login between the deletion of its application with the policy delete, and the edit that brought it back",
    BrokenClass: "an Ingress kept its rules and its finalizer, because it had moved to a published class without a Service",
    // The host check does not read what no manifest is about.
    UnmanagedRecord: "a host had no record, and no manifest asks for one",
    PausedWithoutZone: "a paused resource had no record, and its Zone had no zone in Cloudflare",
    PausedBeforeCreate: "a custom domain or load balancer was paused before it was created",
    PrivateHostname: "a private hostname was also public, without a manifest of the same cluster",
    UnseenMailRecord: "another writer added a mail record between kflare's read and its write",
    // The host check or the edge cannot tell.
    UnreadHosts: "a zone, record or tunnel changed in Cloudflare while the token's Secret was unusable",
    PausedAccount: "a zone, record or tunnel changed in Cloudflare while a paused or deleted account hid that its Secret was unusable",
    OtherLogin: "a standby did not know who may enter, because the cluster that writes the login had other policies for it",
    TwinZone: "the account had two zones of one name, which Cloudflare does not allow",
    UnseenLogin: "a plan changed who may enter a host that has no record, so the edge could not confirm it",
    PlannedGateway: "a plan judged a path by the routes of a published Gateway, which the edge does not follow",
    RefusedLogin: "a plan moved an application to a host in none of the zones, which Cloudflare then refused",
    DroppedRule: "a plan called a path new that had answered 500 beside a Warning about a dropped rule",
    // Cloudflare has no call that makes both changes.
    AddressMove: "a host had no Access application for one call, between the one that gave it up and the one that took it",
    TokenCheck: "a route was closed while its host got another Access application, until its rule checked that one's token",
    UnusableLogin: "a route was closed for a few calls, because an edit had left its annotation without a login, or its login with a bypass",
    CustomDomain: "a host had no record for one call, between a custom domain and a DNS record",
    // The limits that `known_cases.md` or the manual lists.
    MissedRevert: "an edit that is undone during a crash stays",
    ReplacedTunnel: "the records of a deleted tunnel stay",
    StandbyPath: "a standby does not notice that the serving cluster lacks one of its paths",
    BeforeLogin: "a new path that says nothing was open before its host's login existed, by another spelling, in another namespace or in place of an open one",
    NoAddress: "a host got no login, because that would lock a served public path that Access cannot name",
    OtherClass: "an Ingress of another class keeps its finalizer",
    AcmeChallenge: "a request below /.well-known/acme-challenge/ reaches an Ingress that is not published",
    CatchAll: "a request for a published path reaches a wildcard or a rule without a host",
    ListAfterStart: "a host that had left a list while kflare was stopped kept its rule for the grace period after the start",
    NamedPath: "a request for a published path reaches an Ingress of another namespace or class that has the path too",
    Frozen: "an Ingress behind a controller stays reachable while the account is frozen",
}

thread_local! {
    /// A simulation and its checkers run on one thread.
    static USED: RefCell<BTreeSet<Excuse>> = RefCell::default();
    /// The excuses that a checker has asked for in vain.
    static REFUSED: RefCell<BTreeSet<Excuse>> = RefCell::default();
}

impl Excuse {
    /// Returns `applies`, and records that the excuse was needed if it does.
    pub fn covers(self, applies: bool) -> bool {
        let outcome = if applies { &USED } else { &REFUSED };
        outcome.with_borrow_mut(|excuses| excuses.insert(self));
        applies
    }
}

/// Returns the result of `run`, and the excuses that it needed.
pub fn counted<R>(run: impl FnOnce() -> R) -> (R, BTreeSet<Excuse>) {
    USED.take();
    (run(), USED.take())
}

/// Requires that the test so far has made a checker ask for each of these excuses in vain. That shows that its planted fault got
/// as far as the excuse.
#[track_caller]
pub fn assert_refused(excuses: &[Excuse]) {
    let refused = REFUSED.take();
    assert!(excuses.iter().all(|excuse| refused.contains(excuse)), "only {refused:?} were refused");
}

#[test]
fn every_excuse_has_a_planted_fault() {
    let mut open = Vec::from(["src/checker", "../lab/src/simulation"].map(std::path::PathBuf::from));
    let mut planted = String::new();
    while let Some(path) = open.pop() {
        if path.is_dir() {
            open.extend(path.read_dir().unwrap().map(|entry| entry.unwrap().path()));
        } else if !path.ends_with("excuses.rs") {
            let code = std::fs::read_to_string(path).unwrap();
            let calls = code.split("assert_refused(&[").skip(1);
            planted.extend(calls.map(|call| format!("{},", call.split(']').next().unwrap())));
        }
    }
    let unplanted = Excuse::ALL.iter().filter(|excuse| !planted.contains(&format!("Excuse::{excuse:?},")));
    assert_eq!(Vec::from_iter(unplanted), [&Excuse::Race; 0]);
}
