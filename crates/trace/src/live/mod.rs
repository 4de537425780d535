//! What Cloudflare has on the way of each host, reduced to what a trace needs.
//!
//! # Flow
//!
//! 1. [`Wanted`] says which hosts to read. [`Live::reads`] names the next reads, and [`Live::fold`] reduces each page of
//!    their responses, until none is left.
//! 2. `follow` asks `dns`, `login` and `tunnel` for the steps that they know, and uses the declared facts for the others.
//!
//! # Guarantees
//!
//! What could not be read in full is unknown, and never absent. No secret and no IP address is kept.

mod all_logins;
pub(super) mod dns;
mod fold;
pub(super) mod login;
pub(super) mod planned;
mod planned_logins;
mod reads;
mod site_reads;
mod sites;
mod state;
pub(super) mod tunnel;
mod wanted;

pub use self::reads::LiveRead;
pub use self::state::Live;
pub(super) use self::state::{AccessSettings, TunnelStatus, digest};
pub use self::wanted::{Credential, Wanted};
