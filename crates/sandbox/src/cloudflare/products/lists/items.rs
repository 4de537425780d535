//! Validates and normalises the items of an IP list.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::ops::RangeInclusive;
use std::sync::Arc;

use serde_json::Value;

use super::error::ListError;
use super::optional_text;

/// Cloudflare docs: the items that an account without an Enterprise contract may have. Applied to each list here.
const ITEMS_MAX: usize = 10_000;
/// The prefix lengths that the API accepts.
const IPV4_PREFIXES: RangeInclusive<u32> = 8..=32;
const IPV6_PREFIXES: RangeInclusive<u32> = 12..=128;

#[derive(PartialEq)]
pub(super) struct Item {
    /// In canonical form.
    pub(super) ip: String,
    pub(super) comment: Option<String>,
}

/// The items of a request, sorted by address. One bad item fails them all.
pub(super) fn parse(body: &Value) -> Result<Arc<[Item]>, ListError> {
    let given = body.as_array().ok_or(ListError::Invalid("the array of items"))?;
    if given.len() > ITEMS_MAX {
        return Err(ListError::TooManyItems);
    }
    let mut items = BTreeMap::new();
    for (position, item) in given.iter().enumerate() {
        let (address, prefix) = network(item["ip"].as_str().unwrap_or_default(), position)?;
        let ip = prefix.map_or_else(|| address.to_string(), |prefix| format!("{address}/{prefix}"));
        let comment = optional_text(item, "comment")?;
        if items.insert((address, prefix), Item { ip, comment }).is_some() {
            return Err(ListError::Duplicate(position));
        }
    }
    Ok(items.into_values().collect())
}

/// An address and its prefix length, which a single host does not have.
fn network(text: &str, position: usize) -> Result<(IpAddr, Option<u32>), ListError> {
    let (address, prefix) =
        text.split_once('/').map_or((text, None), |(address, prefix)| (address, Some(prefix)));
    let address: IpAddr = address.parse().map_err(|_| ListError::Address(position))?;
    let (bits, allowed, out_of_range) = match address {
        IpAddr::V4(v4) => (u128::from(v4.to_bits()), IPV4_PREFIXES, ListError::Ipv4Prefix(position)),
        IpAddr::V6(v6) if v6.to_ipv4_mapped().is_some() => return Err(ListError::Mapped(position)),
        IpAddr::V6(v6) => (v6.to_bits(), IPV6_PREFIXES, ListError::Ipv6Prefix(position)),
    };
    let Some(prefix) = prefix else { return Ok((address, None)) };
    let length = prefix.parse::<u32>().ok().filter(|length| length.to_string() == prefix);
    let length = length.ok_or(ListError::Address(position))?;
    if !allowed.contains(&length) {
        return Err(out_of_range);
    }
    let host_bits = allowed.end() - length;
    if bits.trailing_zeros() < host_bits {
        return Err(ListError::HostBits(position));
    }
    Ok((address, (host_bits > 0).then_some(length)))
}
