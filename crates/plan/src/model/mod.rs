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
