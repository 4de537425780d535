//! The one list of excuses: the situations in which a checker accepts what its rule forbids.
//!
//! A checker asks for an excuse only after it has found a violation, and only for that object and time. So the count of an
//! excuse is the number of runs that would fail without it.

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
    HungWatch: "an edit was missed while a watch hung",
    LateCommit: "a create that had timed out took effect after its retry",
    WrongClock: "the clock was wrong by over five minutes while a create was unconfirmed",
    Unreadable: "a deletion did not wait for a dependent that the token could not read",
    Unregistered: "another cluster's claim was missing, because Cloudflare refused its registration or a crash delayed it",
    Tie: "two owners wrote to one free host at the same moment, and the DNSRecord got it",
    LostSource: "a DNSRecord lost its source while its create or adoption was unconfirmed, and its record stayed",
    // A person removed what kflare relies on.
    HandEdit: "a person changed the label, status, annotation or finalizer that recorded the object",
    DashboardEdit: "a dashboard edit removed the proof that kflare had created the object",
    DashboardRename: "a dashboard edit gave an object the name of another",
    ConcurrentCreate: "another party created the object while kflare's own create was unconfirmed",
    Unreachable: "an object stayed because its resource had lost its account, zone or host",
    Replaced: "an object stayed because its resource had moved to another",
    NoToken: "a finalizer stayed while the account or Tunnel could not be used",
    // The outcome is the safe one.
    HeldElsewhere: "a deletion waited for a route, domain or rule of another cluster",
    WaitingDeletion: "a resource whose deletion waited updated an object that a peer holds too",
    CannotServe: "an object on its deleter's tunnel was deleted beside a peer that was silent, or whose tunnel was down",
    PendingRoute: "a host stayed closed for a protected route that no controller had accepted",
    Ambiguous: "a DNSRecord adopted none of the several records of a publisher at its host",
    Retry: "a failing resource was retried while everything else was idle",
    PendingRule: "the managed entry point stayed empty for a resource that was about to write its rule",
    EmptiedList: "a namespace that was kept out removed the last redirects from its own list",
    RefusedRoute: "a route got no rule for a host that another namespace asks for, and said so in a Warning",
    ForgottenTunnel: "a host stayed on the tunnel of a forgotten cluster, and a newer route or resource reported the conflict",
    // The host check does not read what no manifest is about.
    UnmanagedRecord: "a host had no record, and no manifest asks for one",
    PausedWithoutZone: "a paused resource had no record, and its Zone had no zone in Cloudflare",
    PausedBeforeCreate: "a custom domain or load balancer was paused before it was created",
    PrivateHostname: "a private hostname was also public, without a manifest of the same cluster",

    // The host check cannot tell.
    UnreadHosts: "a zone, record or tunnel changed in Cloudflare while the token's Secret was unusable",
    TwinZone: "the account had two zones of one name, which Cloudflare does not allow",
    // Cloudflare has no call that makes both changes.
    AddressMove: "a host had no Access application for one call, between the one that gave it up and the one that took it",
    TokenCheck: "a route was closed while its host got another Access application, until its rule checked that one's token",
    CustomDomain: "a host had no record for one call, between a custom domain and a DNS record",
    // The limits that `known_cases.md` or the manual lists.
    LooksAdopted: "a recreated object counts as adopted",
    MissedRevert: "an edit that is undone during a crash stays",
    ReplacedTunnel: "the records of a deleted tunnel stay",
    StandbyPath: "a standby does not notice that the serving cluster lacks one of its paths",
    FirstGateway: "a route uses the application of its first Gateway",
    OtherClass: "an Ingress of another class keeps its finalizer",
}

thread_local! {
    /// A simulation and its checkers run on one thread.
    static USED: RefCell<BTreeSet<Excuse>> = RefCell::default();
}

impl Excuse {
    /// Returns `applies`, and records that the excuse was needed if it does.
    pub(super) fn covers(self, applies: bool) -> bool {
        USED.with_borrow_mut(|used| used.extend(applies.then_some(self)));
        applies
    }
}

/// Returns the result of `run`, and the excuses that it needed.
pub(super) fn counted<R>(run: impl FnOnce() -> R) -> (R, BTreeSet<Excuse>) {
    USED.take();
    (run(), USED.take())
}
