//! The data that both engines share, and the decisions on which they must agree. It does no I/O and reads no clock.
//!
//! [`dns`] decides who may write a hostname's records, [`registry`] which cluster holds an object, and [`failover`] which cluster's
//! tunnel gets the traffic. The other modules are the types of a reconcile, and what follows from a manifest alone.
//!
//! Start in [`snapshot`], which is all that one reconcile knows: a *unit* of resources that are reconciled together, such as the
//! DNSRecords of a zone, with a [`Member`] for each. Then read [`act`] for a planned write, and [`hold`] for the reason why a
//! member cannot proceed.

#![allow(missing_docs, reason = "a comment would often only repeat the name")]

pub mod access;
pub mod act;
pub mod api_error;
pub mod applied_list;
pub mod assumed_secrets;
pub mod audit;
pub mod awaited;
pub mod batch;
mod claims;
pub mod conditions;
pub mod context;
pub mod create_intent;
pub mod desired;
pub mod difference;
pub mod dns;
pub mod existing_secret;
pub mod failover;
pub mod finding;
pub mod followed;
pub mod former_holders;
pub mod gitops;
pub mod grants;
pub mod hold;
pub mod host_claims;
pub mod host_owners;
pub mod host_proof;
pub mod hosts;
pub(crate) mod inputs;
pub mod kept_members;
pub mod kept_objects;
pub mod lag;
pub mod limits;
pub mod mail_providers;
pub mod member;
pub mod merge_patch;
pub mod message;
pub mod namesakes;
pub mod namespace_lists;
pub mod namespace_owner;
mod network_grants;
pub mod next_check;
pub mod observed;
mod overlap;
pub mod parents;
pub mod path;
pub mod phase;
pub mod placeholder;
pub mod policy;
pub mod private_network;
pub mod progress;
pub mod protective;
pub mod published;
pub mod read;
pub mod received;
pub mod registry;
pub mod request;
pub mod resources;
pub mod rollback;
pub mod route_key;
pub mod secret_content;
pub mod secret_input;
pub mod selector;
pub mod settings;
pub mod snapshot;
pub mod step;
pub mod trusted;
pub mod tunnel_names;
pub mod unit;
pub mod unknown_annotation;
pub mod unresolved;
pub mod version;
pub mod yaml;

pub use self::act::{
    Act, CredId, Decision, FieldDiff, HIDDEN, Outcome, Part, Patch, Proof, Reply, Request, Target, Verb,
    Write,
};
pub use self::api_error::{
    call_of, hold_from_fault, hold_from_other_read, hold_from_parent_read, hold_from_read_with,
    hold_from_record_read, hold_from_rejected_write, hold_from_setting,
};
pub use self::claims::{Claim, Labelled, holder};
pub use self::context::{Context, Teardown};
pub use self::create_intent::{CreateIntent, FINGERPRINT_DIGITS};
pub use self::desired::Desired;
pub use self::difference::{
    create_body, differences, ensure_update_applied, is_set, remove, request_body, set_fields,
};
pub use self::existing_secret::ExistingSecret;
pub use self::hold::{Hold, Obstacle, next_poll_delay};
pub use self::host_owners::{HostZone, RouteHosts};
pub use self::kept_objects::{KeptObject, KeptObjects};
pub use self::lag::recently_written;
pub use self::member::{Credential, Member, SecretMetadata, Successor};
pub use self::message::{Event, NEEDS_PERMISSION, at_seconds, hidden_without_permission, listed, shortened};
pub use self::next_check::NextCheck;
pub use self::observed::{Lookup, Observed, ReadFault};
pub use self::phase::{EntryPoint, ListedRule, Phase};
pub use self::placeholder::is_placeholder_id;
pub use self::policy::{Adoption, Deletion, OBSERVE, is_guarded};
pub use self::progress::{End, Intent, Memory, OneTimeSecret, Upkeep};
pub use self::read::{Read, ReadResponse, ReadTarget, unexpected_response};
pub use self::request::{can_be_id, full_key, is_below, is_id_of, loose_key, reading_context, unusable_id};
pub use self::route_key::RouteKey;
pub use self::settings::ResourceSettings;
pub use self::snapshot::{DeletionState, Snapshot};
pub use self::step::{ApplyTask, DeleteTask, MemberCall, MemberStep, Planned, Step};
pub use self::unit::{MemberId, Projection, UnitKey};
pub use self::version::Source;
