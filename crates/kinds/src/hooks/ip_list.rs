//! Hooks for IPList. Items are compared as a set, with each address in the notation that Cloudflare stores.

use std::collections::BTreeMap;
use std::net::IpAddr;

use serde_json::{Value, json};

use super::derived::derived_hooks;
use super::hooks;
use crate::generated::ip_list::KIND;
use crate::json::{items, text};
use crate::table::{Hooks, Parents, SpecError, invalid};

/// The hooks for IPList.
pub static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { body, canonical }
    checks { incompatible: |wire| other_type(wire, IP) }
};

/// Cloudflare's `kind` of an IP list. Lists of hostnames, ASNs and redirects share its endpoints and names.
const IP: &str = "ip";

/// The shortest IPv4 prefix that Cloudflare accepts in a list.
const IPV4_PREFIX_MIN: u32 = 8;
/// The shortest IPv6 prefix that Cloudflare accepts in a list.
const IPV6_PREFIX_MIN: u32 = 12;

fn body(spec: &Value, _parents: &Parents<'_>) -> Result<Value, SpecError> {
    let mut positions = BTreeMap::new();
    let mut normalized = Vec::new();
    for (position, entry) in items(spec, "items").iter().enumerate() {
        let (written, field) = (text(entry, "ip"), || format!("items[{position}].ip"));
        let ip = normalize(written).map_err(|problem| invalid(&field(), format!("{written} {problem}")))?;
        if let Some(first) = positions.insert(ip.clone(), position) {
            let problem = format!("{written} is the same as items[{first}].ip; remove one of the two");
            return Err(invalid(&field(), problem));
        }
        normalized.push(item(&ip, text(entry, "comment")));
    }
    let (name, description) = (text(spec, "name"), text(spec, "description"));
    Ok(json!({ "name": name, "kind": IP, "description": description, "items": normalized }))
}

// Cloudflare stores an empty description or comment as null.
fn canonical(wire: &Value, _parents: &Parents<'_>) -> Value {
    let keyed = items(wire, "items").iter().map(|entry| {
        let ip = normalize(text(entry, "ip")).unwrap_or_else(|_| text(entry, "ip").to_owned());
        (ip, text(entry, "comment"))
    });
    let sorted = keyed.collect::<BTreeMap<_, _>>();
    let sorted: Vec<Value> = sorted.iter().map(|(ip, comment)| item(ip, comment)).collect();
    let (name, kind, description) = (text(wire, "name"), text(wire, "kind"), text(wire, "description"));
    json!({ "name": name, "kind": kind, "description": description, "items": sorted })
}

/// Returns a message unless a list has this `kind`.
pub(super) fn other_type(wire: &Value, wanted: &str) -> Option<String> {
    let (name, kind) = (text(wire, "name"), text(wire, "kind"));
    (kind != wanted).then(|| format!("the name {name} belongs to a list of type {kind:?}; use another name"))
}

fn item(ip: &str, comment: &str) -> Value {
    if comment.is_empty() { json!({ "ip": ip }) } else { json!({ "ip": ip, "comment": comment }) }
}

/// Returns an address or range as Cloudflare stores it: compressed, in lower case, and without `/32` or `/128` on a
/// single address. The error follows the address in a sentence.
fn normalize(written: &str) -> Result<String, String> {
    let (address, prefix) = written.split_once('/').map_or((written, None), |(ip, bits)| (ip, Some(bits)));
    let address: IpAddr = address.parse().map_err(|_| "is not an IP address; correct it".to_owned())?;
    let (number, bits, shortest) = match address {
        IpAddr::V4(v4) => (u128::from(v4.to_bits()), u32::BITS, IPV4_PREFIX_MIN),
        IpAddr::V6(v6) => match v6.to_ipv4_mapped() {
            Some(v4) => return Err(format!("is an IPv4 address in IPv6 notation; write {v4}")),
            None => (v6.to_bits(), u128::BITS, IPV6_PREFIX_MIN),
        },
    };
    let prefix = prefix.map_or(Some(bits), |prefix| prefix.parse().ok());
    let Some(prefix) = prefix.filter(|prefix| (shortest..=bits).contains(prefix)) else {
        return Err(format!(
            "has a prefix length that Cloudflare does not accept; use /{shortest} to /{bits}"
        ));
    };
    let network = number >> (bits - prefix) << (bits - prefix);
    if network != number {
        let network = match u32::try_from(network) {
            Ok(network) if address.is_ipv4() => IpAddr::V4(network.into()),
            _ => IpAddr::V6(network.into()),
        };
        return Err(format!("has host bits set; write {network}/{prefix}"));
    }
    Ok(if prefix == bits { address.to_string() } else { format!("{address}/{prefix}") })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn body_of(ips: &[&str]) -> Result<Value, String> {
        let items: Vec<Value> = ips.iter().map(|ip| json!({ "ip": ip })).collect();
        body(&json!({ "name": "office", "items": items }), &Parents::new()).map_err(|error| error.to_string())
    }

    #[test]
    fn notation_order_and_empty_comments_make_no_difference() {
        let sent = body_of(&["2001:0DB8:0000::/48", "192.0.2.1/32", "2001:db8:0:1::10/128"]).unwrap();
        let stored = json!({ "name": "office", "kind": "ip", "description": null, "items": [
            { "id": "a", "ip": "2001:db8:0:1::10", "comment": null },
            { "id": "b", "ip": "192.0.2.1", "comment": "" },
            { "id": "c", "ip": "2001:db8::/48" },
        ]});
        let form = canonical(&stored, &Parents::new());
        assert_eq!(canonical(&sent, &Parents::new()), form);
        assert_eq!(canonical(&form, &Parents::new()), form);
    }

    #[test]
    fn an_item_that_cloudflare_would_reject_is_named_with_its_fix() {
        for (ips, error) in [
            (&["192.0.2.1", "192.0.2.1/32"][..], "items[1].ip: 192.0.2.1/32 is the same as items[0].ip"),
            (
                &["2001:0db8:0000::/48", "2001:db8::/48"],
                "items[1].ip: 2001:db8::/48 is the same as items[0].ip",
            ),
            (&["192.0.2.5/24"], "write 192.0.2.0/24"),
            (&["::1/64"], "write ::/64"),
            (&["0.0.0.0/0"], "use /8 to /32"),
            (&["2000::/3"], "use /12 to /128"),
            (&["192.0.2.0/33"], "use /8 to /32"),
            (&["::ffff:192.0.2.1"], "write 192.0.2.1"),
            (&["192.0.2"], "is not an IP address"),
        ] {
            let found = body_of(ips).unwrap_err();
            assert!(found.contains(error), "{found}");
        }
    }
}
