//! The protocol of Cloudflare's API, without I/O: what a request looks like, what a response means, and when a call may be sent.
//!
//! Start in [`request`]. [`envelope`] parses the response, [`error`] decides which sort of error it is, and [`page`] whether a list
//! is complete. [`budget`] keeps a token within its rate limit.
//!
//! This crate opens no socket, reads no clock and knows nothing of Kubernetes. The caller passes in the time, sends the requests
//! and decides on retries. It must not repeat a create before it has checked whether the first one took effect.

pub mod budget;
pub mod dns;
pub mod envelope;
pub mod error;
pub mod ip_limit;
pub mod items;
pub mod limits;
pub mod page;
pub mod request;
pub mod sanitize;
pub mod token;
pub mod version;
