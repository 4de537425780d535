//! Validates and normalizes the target hostnames of CNAME, MX, NS, PTR, SRV and similar records. The `validation` module
//! rejects targets that are an IP address or the record's own name.

use crate::hooks::domain_name;

/// The root as a target. It means "no such service" for SRV (RFC 2782), "no mail" for MX (RFC 7505), the record's own
/// name for HTTPS and SVCB (RFC 9460, 2.5), and no replacement for NAPTR (RFC 3403, 4.1).
const ROOT: &str = ".";
/// The zone's own name, as in zone files.
pub(super) const APEX: &str = "@";

/// The names that a record type accepts as its target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Naming {
    /// Any domain name (CNAME, PTR): zone delegation of reverse names uses `/` (RFC 2317).
    Domain,
    /// A host's name: letters, digits, hyphens and, in practice, underscores.
    Host,
    /// A hostname or the root.
    HostOrRoot,
}

/// Normalizes a target for comparison. The root stays `.`.
pub(super) fn canonical(target: &str) -> String {
    if target == ROOT { ROOT.to_owned() } else { domain_name::canonical(target) }
}

/// Validates a user's target. Returns the value to send, or an error message. `@` means the zone apex.
pub(super) fn outgoing(written: &str, zone: &str, naming: Naming) -> Result<String, String> {
    match written {
        "" => return Err("is empty; set a hostname, such as lb.example.net".to_owned()),
        APEX => return Ok(zone.to_owned()),
        ROOT if naming == Naming::HostOrRoot => return Ok(ROOT.to_owned()),
        _ => {}
    }
    let name = domain_name::parse(written).map_err(|error| error.to_string())?;
    let wildcard = name.split('.').any(|label| label == "*");
    if wildcard {
        return Err(format!(
            "{name:?} is a wildcard, which cannot be a target; use a hostname without * (Cloudflare: 9007)"
        ));
    }
    match name.chars().find(|character| !naming.allows(*character)) {
        Some(character) => Err(format!(
            "{name:?} contains {character:?}; use only a hostname, such as lb.example.net, without \
             scheme, port, path or priority"
        )),
        None => Ok(name),
    }
}

impl Naming {
    fn allows(self, character: char) -> bool {
        match self {
            Self::Domain => !matches!(character, ':' | '@' | '"' | '*' | '?' | '#'),
            Self::Host | Self::HostOrRoot => {
                character.is_ascii_alphanumeric() || matches!(character, '-' | '_' | '.')
            }
        }
    }
}
