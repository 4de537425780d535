//! Validates and normalises the items of a list. Hostnames and ASNs are stored as they are sent.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::ops::RangeInclusive;
use std::sync::Arc;

use serde_json::{Value, json};

use super::error::ListError;
use super::optional_text;

/// Cloudflare docs: the items that an account without an Enterprise contract may have. Applied to each list here.
const ITEMS_MAX: usize = 10_000;
/// The prefix lengths that the API accepts.
const IPV4_PREFIXES: RangeInclusive<u32> = 8..=32;
const IPV6_PREFIXES: RangeInclusive<u32> = 12..=128;

#[derive(PartialEq)]
pub(super) struct Item {
    /// What is unique in the list, such as an address in canonical form.
    pub(super) key: String,
    /// The member that is named after the kind of the list.
    pub(super) value: Value,
    pub(super) comment: Option<String>,
}

/// The items of a request, sorted by address. One bad item fails them all.
pub(super) fn parse(kind: &str, body: &Value) -> Result<Arc<[Item]>, ListError> {
    let given = body.as_array().ok_or(ListError::Invalid("the array of items"))?;
    if given.len() > ITEMS_MAX {
        return Err(ListError::TooManyItems);
    }
    let mut items = BTreeMap::new();
    for (position, item) in given.iter().enumerate() {
        let network =
            (kind == "ip").then(|| network(item["ip"].as_str().unwrap_or_default(), position)).transpose()?;
        let value = match network {
            Some((address, Some(prefix))) => format!("{address}/{prefix}").into(),
            Some((address, None)) => address.to_string().into(),
            None if kind == "redirect" => redirect(&item[kind])?,
            None => item[kind].clone(),
        };
        let key = match kind {
            "asn" => value.as_u64().map(|number| number.to_string()),
            "hostname" => value["url_hostname"].as_str().map(str::to_owned),
            "redirect" => value["source_url"].as_str().map(str::to_owned),
            _ => value.as_str().map(str::to_owned),
        };
        let key = key.ok_or(ListError::Invalid("an item of another kind than its list"))?;
        let comment = optional_text(item, "comment")?;
        if items.insert((network, key.clone()), Item { key, value, comment }).is_some() {
            return Err(ListError::Duplicate(position));
        }
    }
    Ok(items.into_values().collect())
}

/// A redirect with its defaults, and with `/` for the empty path of a source URL. A target URL is stored as it is sent.
fn redirect(given: &Value) -> Result<Value, ListError> {
    let mut stored = json!({
        "status_code": 301,
        "include_subdomains": false,
        "subpath_matching": false,
        "preserve_query_string": false,
        "preserve_path_suffix": false,
    });
    json_patch::merge(&mut stored, given);
    let source = given["source_url"].as_str().unwrap_or_default();
    let rest = ["http://", "https://"].iter().find_map(|it| source.strip_prefix(it)).unwrap_or(source);
    let host = rest.split('/').next().unwrap_or_default();
    if host.is_empty() || host.contains([':', '@', '*', ' ']) || rest.contains(['?', '#']) {
        return Err(ListError::Invalid("source_url"));
    }
    if !given["target_url"].as_str().is_some_and(|target| target.contains(':')) {
        return Err(ListError::Invalid("target_url"));
    }
    if !matches!(stored["status_code"].as_u64(), Some(301 | 302 | 307 | 308)) {
        return Err(ListError::Invalid("status_code"));
    }
    let decoded = percent_encoding::percent_decode_str(source).decode_utf8_lossy();
    stored["source_url"] = format!("{decoded}{}", if host == rest { "/" } else { "" }).into();
    Ok(stored)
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
