//! Defines the data types of a reconcile: its input ([`snapshot`]), its output ([`act`]) and the values derived in
//! between.

pub mod access;
pub mod act;
pub(crate) mod api_error;
pub(crate) mod applied_list;
pub(crate) mod batch;
pub mod context;
pub mod create_intent;
pub mod desired;
pub mod difference;
pub(crate) mod gitops;
pub mod grants;
pub mod hold;
pub mod host_owners;
pub mod host_proof;
pub mod hosts;
pub(crate) mod inputs;
pub(crate) mod lag;
pub(crate) mod merge_patch;
pub mod message;
pub mod namesakes;
pub mod namespace_owner;
pub mod owner;
pub mod phase;
pub mod policy;
pub mod progress;
pub mod read;
pub mod request;
pub(crate) mod secret_input;
pub mod settings;
pub mod snapshot;
pub mod step;
pub mod unit;
pub mod version;

pub use self::act::{Act, CredId, Decision, FieldDiff, Outcome, Patch, Proof, Reply, Request, Write};
pub(crate) use self::act::{HIDDEN, Part, Target, Verb};
pub(crate) use self::api_error::{
    call_of, hold_from_fault, hold_from_parent_read, hold_from_rejected_write, hold_from_setting,
};
pub(crate) use self::context::{Context, Teardown};
pub(crate) use self::create_intent::{CreateIntent, FINGERPRINT_DIGITS};
pub(crate) use self::desired::Desired;
pub(crate) use self::difference::{
    create_body, differences, ensure_update_applied, is_set, remove, request_body, set_fields,
};
pub use self::hold::Hold;
pub(crate) use self::hold::next_poll_delay;
pub(crate) use self::lag::recently_written;
pub use self::message::Event;
pub(crate) use self::message::{NEEDS_PERMISSION, at_seconds, listed, shortened};
pub use self::owner::OwnerKey;
pub(crate) use self::phase::{EntryPoint, Phase};
pub(crate) use self::policy::{Adoption, Deletion, is_guarded};
pub(crate) use self::progress::{End, Intent, OneTimeSecret};
pub use self::read::{Read, ReadResponse};
pub(crate) use self::read::{ReadTarget, unexpected_response};
pub use self::request::can_be_id;
pub(crate) use self::request::{
    STAND_IN, full_key, is_below, is_id_of, is_placeholder_id, loose_key, reading_context, unusable_id,
};
pub(crate) use self::snapshot::{
    Claim, DeletionState, ExistingSecret, Labelled, ReadFault, Successor, holder,
};
pub use self::snapshot::{Lookup, Member, Memory, Observed, Snapshot};
pub(crate) use self::step::{ApplyTask, DeleteTask, MemberCall, MemberStep, Planned, Step};
pub(crate) use self::unit::Projection;
pub use self::unit::{MemberId, UnitKey};
pub(crate) use self::version::Source;
