//! Hooks for DNSPublisher. `plan::publisher` reads its spec.

use super::dns_record;
use crate::table::Hooks;

/// The hooks for DNSPublisher. Its records wait for their Access applications as those of DNSRecords do.
pub static HOOKS: Hooks = Hooks { exposure: dns_record::HOOKS.exposure, ..Hooks::NONE };
