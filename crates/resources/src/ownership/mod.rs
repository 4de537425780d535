//! Establishes which Cloudflare objects and Secrets belong to a resource, so that kflare changes and deletes only those.

pub(crate) mod claim;
pub(crate) mod connector;
pub(crate) mod creating;
pub(crate) mod fingerprint;
pub(crate) mod freeze;
pub mod issued_secret;
pub(crate) mod keeping;
pub(crate) mod only_copy;
pub(crate) mod patches;
pub mod protection;
pub(crate) mod read_only;
pub(crate) mod registration;
pub(crate) mod sharing;
pub(crate) mod stored_form;
pub mod successor;
pub(crate) mod synced;

pub(crate) use self::claim::{conflict, ensure_no_conflict, proof_of};
pub(crate) use self::creating::{await_create, duplicates, take_back_create_intent};
pub(crate) use self::patches::{adopt, clear_create_intent, clear_deleting, prepare, release};
pub(crate) use self::synced::was_in_sync;
