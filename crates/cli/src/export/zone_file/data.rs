//! Rewrites the data of a record in the plain form that a DNSRecord's `content` takes: without mnemonics, omitted
//! values or the hexadecimal form of RFC 3597.

use std::net::{Ipv4Addr, Ipv6Addr};

use domain::base::iana::SecurityAlgorithm;
use domain::base::scan::Symbol;
use domain::rdata::svcb::SvcParams;
use domain::utils::{base16, base64};

use self::Field::{Base64, Hex, Ipv4, Ipv6, Location, Name, Number, Parameters, Rest, Tag, Text, Texts};
use super::entries::unquoted;

/// A field of a record's data.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Field {
    /// A number of this many bytes.
    Number(usize),
    Ipv4,
    Ipv6,
    Name,
    /// A string with its length, which is written without quotes.
    Tag,
    /// A string with its length.
    Text,
    /// A string that takes the rest of the data.
    Rest,
    // These take the rest of the data, in any number of words.
    Texts,
    Hex,
    Base64,
    Parameters,
    Location,
}

/// The mnemonics that the library lacks: certificate types (RFC 4398, 2.1), and BIND's digests and algorithms.
const MNEMONICS: [(&str, u8); 19] = [
    ("PKIX", 1),
    ("SPKI", 2),
    ("PGP", 3),
    ("IPKIX", 4),
    ("ISPKI", 5),
    ("IPGP", 6),
    ("ACPKIX", 7),
    ("IACPKIX", 8),
    ("URI", 253),
    ("OID", 254),
    ("SHA1", 1),
    ("SHA256", 2),
    ("GOST", 3),
    ("SHA384", 4),
    ("NSEC3DSA", 6),
    ("NSEC3RSASHA1", 7),
    ("ECCGOST", 12),
    ("ECDSA256", 13),
    ("ECDSA384", 14),
];

/// The size and precisions of a location that omits them, in centimetres (RFC 1876, 3). Cloudflare would assume 0.
const LOCATION_DEFAULTS: [f64; 3] = [100.0, 1_000_000.0, 1_000.0];

/// The fields of a record type, if Cloudflare has that type.
pub(super) fn fields(record_type: &str) -> Option<&'static [Field]> {
    Some(match record_type {
        "A" => &[Ipv4],
        "AAAA" => &[Ipv6],
        "CAA" => &[Number(1), Tag, Rest],
        "CERT" => &[Number(2), Number(2), Number(1), Base64],
        "CNAME" | "NS" | "PTR" => &[Name],
        "DNSKEY" => &[Number(2), Number(1), Number(1), Base64],
        "DS" => &[Number(2), Number(1), Number(1), Hex],
        "HTTPS" | "SVCB" => &[Number(2), Name, Parameters],
        "LOC" => &[Location],
        "MX" => &[Number(2), Name],
        "NAPTR" => &[Number(2), Number(2), Text, Text, Text, Name],
        "OPENPGPKEY" => &[Base64],
        "SMIMEA" | "TLSA" => &[Number(1), Number(1), Number(1), Hex],
        "SRV" => &[Number(2), Number(2), Number(2), Name],
        "SSHFP" => &[Number(1), Number(1), Hex],
        "TXT" => &[Texts],
        "URI" => &[Number(2), Number(2), Rest],
        _ => return None,
    })
}

/// Returns the plain form, or what is wrong. `absolute` resolves a name.
pub(super) fn plain(
    fields: &[Field],
    mut words: &[&str],
    mut absolute: impl FnMut(&str) -> Result<String, &'static str>,
) -> Result<String, &'static str> {
    let mut parts = Vec::new();
    for field in fields {
        let count =
            if matches!(field, Texts | Hex | Base64 | Parameters | Location) { words.len() } else { 1 };
        let own = words.split_off(..count).filter(|own| !own.is_empty() || *field == Parameters);
        let own = own.ok_or("a value is missing")?;
        parts.push(match field {
            Number(_) => number(own[0]).ok_or("expected a number up to 65535")?.to_string(),
            Ipv4 => unquoted(own[0]).parse::<Ipv4Addr>().or(Err("expected an IPv4 address"))?.to_string(),
            Ipv6 => unquoted(own[0]).parse::<Ipv6Addr>().or(Err("expected an IPv6 address"))?.to_string(),
            Name => absolute(own[0])?,
            Text | Rest | Texts => {
                Vec::from_iter(own.iter().map(|it| format!("\"{}\"", unquoted(it)))).join(" ")
            }
            Tag | Hex | Base64 => own.iter().copied().map(unquoted).collect(),
            // A quoted value is a word of its own.
            Parameters => {
                own.iter().flat_map(|it| [if it.starts_with('"') { "" } else { " " }, *it]).collect()
            }
            Location => location(own).unwrap_or_else(|| own.join(" ")),
        });
    }
    if words.is_empty() { Ok(parts.join(" ")) } else { Err("too many values") }
}

fn number(word: &str) -> Option<u16> {
    let own = || MNEMONICS.iter().find(|it| it.0.eq_ignore_ascii_case(&word.replace('-', ""))).map(|it| it.1);
    let algorithm = || SecurityAlgorithm::from_mnemonic(word.as_bytes()).map(SecurityAlgorithm::to_int);
    word.parse().ok().or_else(|| algorithm().or_else(own).map(u16::from))
}

/// Completes the size and the precisions, and cuts each to the one digit that DNS stores.
fn location(words: &[&str]) -> Option<String> {
    let (place, sizes) = words.split_at_checked(words.iter().position(|it| ["E", "W"].contains(it))? + 2)?;
    let mut centimetres = LOCATION_DEFAULTS;
    for (at, word) in sizes.iter().enumerate() {
        let written = (word.trim_end_matches('m').parse::<f64>().ok()? * 100.0).round() as u64;
        *centimetres.get_mut(at)? = (written - written % 10_u64.pow(written.max(1).ilog10())) as f64;
    }
    Some(format!("{} {}", place.join(" "), centimetres.map(|it| (it / 100.0).to_string()).join(" ")))
}

/// Decodes the words after `\#`, a length and hexadecimal digits, into the plain form.
pub(super) fn decoded(fields: &[Field], words: &[&str]) -> Option<String> {
    let (length, digits) = words.split_first()?;
    let bytes = base16::decode_vec(&digits.concat()).ok().filter(|it| length.parse() == Ok(it.len()))?;
    let mut rest = bytes.as_slice();
    let parts: Vec<String> = fields.iter().map(|field| decode(*field, &mut rest)).collect::<Option<_>>()?;
    rest.is_empty().then(|| parts.join(" "))
}

fn decode(field: Field, rest: &mut &[u8]) -> Option<String> {
    let escaped =
        |bytes: &[u8]| String::from_iter(bytes.iter().map(|it| Symbol::from_octet(*it).to_string()));
    Some(match field {
        Number(bytes) => integer(rest, bytes)?.to_string(),
        Ipv4 => Ipv4Addr::from(<[u8; 4]>::try_from(std::mem::take(rest)).ok()?).to_string(),
        Ipv6 => Ipv6Addr::from(<[u8; 16]>::try_from(std::mem::take(rest)).ok()?).to_string(),
        Tag => {
            let length = usize::from(*rest.split_off_first()?);
            escaped(rest.split_off(..length)?)
        }
        Name => {
            let labels =
                std::iter::repeat_with(|| decode(Tag, rest)).take_while(|it| it.as_deref() != Some(""));
            labels.collect::<Option<Vec<_>>>()?.join(".") + "."
        }
        Text => format!("\"{}\"", decode(Tag, rest)?),
        Texts => {
            std::iter::from_fn(|| (!rest.is_empty()).then(|| decode(Text, rest))).collect::<Option<_>>()?
        }
        Rest => format!("\"{}\"", escaped(std::mem::take(rest))),
        Hex => base16::encode_string(std::mem::take(rest)),
        Base64 => base64::encode_string(std::mem::take(rest)),
        // The library misspells one key.
        Parameters => SvcParams::from_slice(std::mem::take(rest))
            .ok()?
            .to_string()
            .replace("nodefaultalpn", "no-default-alpn"),
        Location => decode_location(rest)?,
    })
}

/// RFC 1876, 2: a version, three sizes, two angles in thousandths of a second, and centimetres above -100 km.
fn decode_location(rest: &mut &[u8]) -> Option<String> {
    let size = |byte: &u8| format!(" {}", f64::from(byte >> 4) * 10_f64.powi((byte & 15).into()) / 100.0);
    let sizes: String = rest.split_off(..4)?.strip_prefix(&[0])?.iter().map(size).collect();
    let mut angle = |directions: [char; 2]| {
        let signed = integer(rest, 4)? - (1 << 31);
        let (it, direction) = (signed.abs(), directions[usize::from(signed < 0)]);
        Some(format!(
            "{} {} {} {direction}",
            it / 3_600_000,
            it / 60_000 % 60,
            (it % 60_000) as f64 / 1_000.0
        ))
    };
    let (latitude, longitude) = (angle(['N', 'S'])?, angle(['E', 'W'])?);
    Some(format!("{latitude} {longitude} {}{sizes}", (integer(rest, 4)? - 10_000_000) as f64 / 100.0))
}

fn integer(rest: &mut &[u8], bytes: usize) -> Option<i64> {
    Some(rest.split_off(..bytes)?.iter().fold(0, |sum, byte| (sum << 8) | i64::from(*byte)))
}
