//! Hooks for DNSPublisher. `routing::publisher` reads its spec.

use super::dns_record;
use crate::table::Hooks;
use crate::table::hooks::Exposure;

/// The hooks for DNSPublisher. Its records wait for their Access applications as those of DNSRecords do.
/// Any of its objects can turn the proxy on.
pub static HOOKS: Hooks =
    Hooks { exposure: Exposure { may_wait: |_| true, ..dns_record::HOOKS.exposure }, ..Hooks::NONE };
