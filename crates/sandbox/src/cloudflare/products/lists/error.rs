//! The errors of the Lists API, with their codes and HTTP statuses.

use crate::cloudflare::envelope::Coded;

/// The variants that are about one item have its position in the request.
#[derive(Debug, thiserror::Error)]
pub(super) enum ListError {
    #[error("could not find the list")]
    NotFound,
    #[error("could not find the bulk operation")]
    NoOperation,
    #[error("the account has reached its maximum number of lists")]
    TooManyLists,
    #[error("the account has reached its maximum number of list items")]
    TooManyItems,
    #[error("a list with this name already exists")]
    Exists,
    #[error("{0} is not valid")]
    Invalid(&'static str),
    #[error("per_page or cursor is not valid")]
    Paging,
    #[error("duplicate item at position {0}")]
    Duplicate(usize),
    #[error("the list name is not valid: use up to 50 lower-case letters, digits and underscores")]
    Name,
    #[error("the IPv4 prefix length must be between 8 and 32 at position {0}")]
    Ipv4Prefix(usize),
    #[error("the IPv6 prefix length must be between 12 and 128 at position {0}")]
    Ipv6Prefix(usize),
    #[error("the CIDR has host bits set at position {0}")]
    HostBits(usize),
    #[error("invalid IP address at position {0}")]
    Address(usize),
    #[error("another bulk operation is pending in this account; wait and try again")]
    Busy,
    #[error("the list is in use by a rule")]
    InUse,
    #[error("the name and kind of a list cannot be changed")]
    Immutable,
    #[error("IPv4-mapped IPv6 addresses are not supported at position {0}")]
    Mapped(usize),
}

impl Coded for ListError {
    fn code(&self) -> u32 {
        match self {
            Self::NotFound | Self::NoOperation => 10001,
            Self::TooManyLists => 10019,
            Self::TooManyItems => 10020,
            Self::Exists => 10021,
            Self::Paging => 10027,
            Self::Duplicate(_) => 10028,
            Self::Name => 10029,
            Self::Ipv4Prefix(_) => 10034,
            Self::Ipv6Prefix(_) => 10035,
            Self::HostBits(_) => 10036,
            Self::Address(_) => 10037,
            Self::InUse => 10041,
            Self::Immutable => 10076,
            Self::Mapped(_) => 10080,
            // These two codes are not verified; clients go by the status.
            Self::Invalid(_) => 10026,
            Self::Busy => 10040,
        }
    }

    fn status(&self) -> u16 {
        match self {
            Self::NotFound | Self::NoOperation => 404,
            Self::Busy => 429,
            _ => 400,
        }
    }
}
