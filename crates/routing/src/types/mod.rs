//! The data types of routing: hosts, exposures, notices and the configuration.

pub mod access;
mod attributes;
pub mod backend;
pub(crate) mod ca_files;
pub mod comment;
pub mod config;
pub mod domain_filter;
pub mod events;
pub mod exposure;
pub mod https;
pub(crate) mod login;
pub(crate) mod login_paths;
pub(crate) mod marks;
pub mod notice;
pub mod options;
pub mod parse;
mod path_report;
pub(crate) mod protection;
pub mod recorded_tunnels;
mod restrictions;
mod served_path;
pub mod sources;
pub mod wakes;
pub mod watched;

pub use model::dns::host::{covering, is_dns_name};
pub use model::path::{Matching, Path, PathKind, matches_all};
pub use model::resources::{Resources, account_kind, zone_kind};

pub use self::access::forwards;
pub(crate) use self::access::{Access, Application, Refusal, Required, Requirement, TokenCheck, warning};
pub use self::attributes::RecordAttributes;
pub(crate) use self::backend::{BackendPort, Origin, Resolved, resolve};
pub use self::backend::{FAILED, NOT_FOUND, Permission, SERVICE, Services, UNAVAILABLE, Unavailable};
pub use self::config::{DefaultTunnel, DefaultTunnelAccess, HostOwnership, RoutingConfig};
pub use self::exposure::{
    DefaultBackend, Exposed, ExposureContext, ExternalTargets, HoldReason, RouteIdentity, RouteState,
};
pub(crate) use self::exposure::{KnownRules, Reach, RuleId};
pub use self::notice::{Notice, Severity};
pub(crate) use self::options::{OptOut, Options, OriginSettings};
pub use self::path_report::{PathOutcome, PathReport};
pub(crate) use self::protection::{is_frozen, is_observed};
pub use self::restrictions::{Ungranted, Unshared};
pub(crate) use self::served_path::Precedence;
pub use self::served_path::{Behind, Closure, Exposure};
pub use self::sources::{ANY_ROUTE, ANY_ROUTES};
pub(crate) use self::sources::{CLASS, CLASSES, SourceSettings, key};
pub use self::wakes::{Moment, Wakes};
pub use self::watched::{Assignment, Objects, Role, Selection, WatchScope, Watched};
