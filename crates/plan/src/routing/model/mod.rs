//! The data types of routing: hosts, paths, exposures, notices and the configuration.

pub mod access;
pub mod backend;
pub mod comment;
pub mod config;
pub mod domain_filter;
pub mod events;
pub mod exposure;
pub mod host;
pub mod notice;
pub mod options;
pub(crate) mod overlap;
pub(crate) mod parse;
pub mod path;
pub(crate) mod protection;
pub mod record;
pub mod resources;
pub mod sources;
pub mod wakes;
pub mod watched;

pub(crate) use self::access::{Access, Application, Requirement, TokenCheck, forwards, warning};
pub(crate) use self::backend::{
    BackendPort, FAILED, NOT_FOUND, Origin, Resolved, SERVICE, Services, UNAVAILABLE, Unavailable, resolve,
};
pub(crate) use self::config::{DefaultTunnel, DefaultTunnelAccess, HostOwnership, RoutingConfig};
pub(crate) use self::events::RECORDS_OF_ZONE;
pub(crate) use self::exposure::{
    DefaultBackend, Exposed, Exposure, ExposureContext, ExternalTargets, HoldReason, KnownRules, Owner,
    OwnerState, PathOutcome, PathReport, Precedence, Reach, RuleId,
};
pub(crate) use self::host::{covering, is_dns_name};
pub(crate) use self::notice::{Notice, Severity};
pub(crate) use self::options::{Options, OriginSettings};
pub(crate) use self::path::{Matching, Path, PathKind, is_incomparable, matches_all};
pub(crate) use self::protection::{is_frozen, is_observed};
pub(crate) use self::record::{LiveRecord, RecordAttributes, RecordWrite, tunnel_target};
pub(crate) use self::resources::{Resources, account_kind, zone_kind};
pub(crate) use self::sources::{CLASS, CLASSES, OWNER, OWNERS, SourceSettings, key};
pub(crate) use self::wakes::{Moment, Wakes};
pub(crate) use self::watched::{Assignment, Objects, Role, Selection, WatchScope, Watched};
