//! The 21 DNS record types and their properties: whether a type can be proxied, has a top-level priority, has
//! structured data, and allows duplicates.

use serde_json::Value;

use super::layout::{self, Layout};
use crate::json;

/// The record types that kflare manages, which are all that Cloudflare supports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each is named after its type")]
pub enum RecordType {
    A,
    Aaaa,
    Caa,
    Cert,
    Cname,
    Dnskey,
    Ds,
    Https,
    Loc,
    Mx,
    Naptr,
    Ns,
    Openpgpkey,
    Ptr,
    Smimea,
    Srv,
    Sshfp,
    Svcb,
    Tlsa,
    Txt,
    Uri,
}

impl RecordType {
    /// Each type, after its name in DNS.
    pub const NAMES: &[(&str, Self)] = &[
        ("A", Self::A),
        ("AAAA", Self::Aaaa),
        ("CAA", Self::Caa),
        ("CERT", Self::Cert),
        ("CNAME", Self::Cname),
        ("DNSKEY", Self::Dnskey),
        ("DS", Self::Ds),
        ("HTTPS", Self::Https),
        ("LOC", Self::Loc),
        ("MX", Self::Mx),
        ("NAPTR", Self::Naptr),
        ("NS", Self::Ns),
        ("OPENPGPKEY", Self::Openpgpkey),
        ("PTR", Self::Ptr),
        ("SMIMEA", Self::Smimea),
        ("SRV", Self::Srv),
        ("SSHFP", Self::Sshfp),
        ("SVCB", Self::Svcb),
        ("TLSA", Self::Tlsa),
        ("TXT", Self::Txt),
        ("URI", Self::Uri),
    ];

    /// Reads the type of a spec, a request body or a Cloudflare record.
    pub fn of(record: &Value) -> Option<Self> {
        let written = json::text(record, "type");
        Self::NAMES.iter().find(|(name, _)| *name == written).map(|(_, found)| *found)
    }

    /// Whether Cloudflare can proxy records of this type.
    pub(super) fn can_be_proxied(self) -> bool {
        matches!(self, Self::A | Self::Aaaa | Self::Cname)
    }

    /// Whether the type has a top-level `priority`. SRV, HTTPS and SVCB records have theirs in `data`.
    pub(super) fn has_priority(self) -> bool {
        matches!(self, Self::Mx | Self::Uri)
    }

    /// The layout of the type's `data`, or `None` for a type that uses `content`.
    pub fn layout(self) -> Option<&'static Layout> {
        match self {
            Self::Caa => Some(&layout::CAA),
            Self::Cert => Some(&layout::CERT),
            Self::Dnskey => Some(&layout::DNSKEY),
            Self::Ds => Some(&layout::DS),
            Self::Https | Self::Svcb => Some(&layout::SERVICE_BINDING),
            Self::Loc => Some(&layout::LOC),
            Self::Naptr => Some(&layout::NAPTR),
            Self::Smimea | Self::Tlsa => Some(&layout::ASSOCIATION),
            Self::Srv => Some(&layout::SRV),
            Self::Sshfp => Some(&layout::SSHFP),
            Self::Uri => Some(&layout::URI),
            Self::A
            | Self::Aaaa
            | Self::Cname
            | Self::Mx
            | Self::Ns
            | Self::Openpgpkey
            | Self::Ptr
            | Self::Txt => None,
        }
    }

    /// Whether Cloudflare is known to reject an identical second record. Each arm cites its public report. For all
    /// other types, kflare looks for an existing record before it creates one.
    pub(super) fn rejects_duplicates(self) -> bool {
        match self {
            // 81057 and 81058: cloudflare/terraform-provider-cloudflare#750 (A, TXT),
            // joshuaavalon/docker-cloudflare#76 (A and AAAA).
            Self::A | Self::Aaaa | Self::Txt => true,
            // 81057: cloudflare/salt-cloudflare#17.
            Self::Caa => true,
            // 81053, whatever the target: hashicorp/terraform#10065.
            Self::Cname => true,
            // 81057: hashicorp/terraform#25728.
            Self::Mx => true,
            // Accepted twice: cloudflare/terraform-provider-cloudflare#750.
            Self::Srv => false,
            // A duplicate TLSA record got a 400, but the report has no error code
            // (ansible-collections/community.general#7780). There are no reports for the other types.
            Self::Cert
            | Self::Dnskey
            | Self::Ds
            | Self::Https
            | Self::Loc
            | Self::Naptr
            | Self::Ns
            | Self::Openpgpkey
            | Self::Ptr
            | Self::Smimea
            | Self::Sshfp
            | Self::Svcb
            | Self::Tlsa
            | Self::Uri => false,
        }
    }
}
