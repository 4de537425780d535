//! Defines the data types of a reconcile: its input ([`snapshot`]), its output ([`act`]) and the values derived in
//! between.

pub mod access;
pub mod act;
pub(crate) mod api_error;
pub(crate) mod applied_list;
pub mod assumed_secrets;
pub mod awaited;
pub(crate) mod batch;
mod claims;
pub(crate) mod conditions;
pub mod context;
pub mod create_intent;
pub mod desired;
pub mod difference;
pub mod existing_secret;
pub mod finding;
pub mod followed;
pub mod former_holders;
pub(crate) mod gitops;
pub mod grants;
pub mod hold;
pub mod host_claims;
pub mod host_owners;
pub mod host_proof;
pub mod hosts;
pub(crate) mod inputs;
pub(crate) mod kept_members;
pub mod kept_objects;
pub(crate) mod lag;
pub(crate) mod mail_providers;
pub(crate) mod merge_patch;
pub mod message;
pub mod namesakes;
pub mod namespace_owner;
pub mod next_check;
mod overlap;
pub mod path;
pub mod phase;
pub mod placeholder;
pub mod policy;
pub mod private_network;
pub mod progress;
pub mod published;
pub mod read;
pub mod received;
pub mod request;
pub mod resources;
pub mod rollback;
pub mod route_key;
pub mod secret_content;
pub(crate) mod secret_input;
pub mod selector;
pub mod settings;
pub mod snapshot;
pub mod step;
pub mod trusted;
pub(crate) mod tunnel_names;
pub mod unit;
pub(crate) mod unresolved;
pub mod version;
pub mod yaml;

pub use self::act::{
    Act, CredId, Decision, FieldDiff, HIDDEN, Outcome, Part, Patch, Proof, Reply, Request, Target, Verb,
    Write,
};
pub(crate) use self::api_error::{
    call_of, hold_from_fault, hold_from_other_read, hold_from_parent_read, hold_from_read_with,
    hold_from_record_read, hold_from_rejected_write, hold_from_setting,
};
pub use self::claims::{Claim, Labelled, holder};
pub use self::context::{Context, Teardown};
pub use self::create_intent::CreateIntent;
pub(crate) use self::create_intent::FINGERPRINT_DIGITS;
pub(crate) use self::desired::Desired;
pub(crate) use self::difference::{
    create_body, differences, ensure_update_applied, is_set, remove, request_body, set_fields,
};
pub use self::existing_secret::ExistingSecret;
pub use self::hold::Hold;
pub(crate) use self::hold::{Obstacle, next_poll_delay};
pub use self::host_owners::{HostZone, RouteHosts};
pub use self::kept_objects::{KeptObject, KeptObjects};
pub(crate) use self::lag::recently_written;
pub use self::message::{Event, listed, shortened};
pub(crate) use self::message::{NEEDS_PERMISSION, at_seconds, hidden_without_permission};
pub use self::next_check::NextCheck;
pub use self::phase::{EntryPoint, ListedRule, Phase};
pub(crate) use self::placeholder::STAND_IN;
pub use self::placeholder::is_placeholder_id;
pub(crate) use self::policy::is_guarded;
pub use self::policy::{Adoption, Deletion, OBSERVE};
pub(crate) use self::progress::{End, Intent, OneTimeSecret, Upkeep};
pub use self::read::{Read, ReadResponse, ReadTarget, unexpected_response};
pub use self::request::can_be_id;
pub(crate) use self::request::{full_key, is_below, is_id_of, loose_key, reading_context, unusable_id};
pub use self::route_key::RouteKey;
pub use self::settings::Settings;
pub use self::snapshot::{
    Credential, DeletionState, Lookup, Member, Memory, Observed, ReadFault, SecretMetadata, Snapshot,
    Successor,
};
pub(crate) use self::step::{ApplyTask, DeleteTask, MemberCall, MemberStep, Planned, Step};
pub use self::unit::{MemberId, Projection, UnitKey};
pub(crate) use self::version::Source;
