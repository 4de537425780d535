//! Finds the records that the ownership TXT records of external-dns stand for.
//!
//! For the host `LABEL.REST`, that record is named `PREFIX TYPE-LABEL SUFFIX.REST`. Users choose the prefix or the suffix,
//! which may contain dots and may hold the type instead, and a word that replaces the label `*`. Before version 0.12
//! there was no type. kflare does not know these settings, so it tries every reading of a name that leads to an
//! existing record, and prefers the affix that explains the most names of the same owner.

use std::collections::BTreeMap;

use base64::Engine as _;
use serde_json::Value;

use crate::json::text;

/// The label that every unencrypted ownership record has.
pub const HERITAGE: &str = "heritage=external-dns";

/// The prefixes of its annotations. The first wins.
pub const PREFIXES: [&str; 2] = ["external-dns.kubernetes.io/", "external-dns.alpha.kubernetes.io/"];

/// The start of the warning about a record that external-dns regards as its own.
const WARNING: &str = "external-dns may revert or delete the record";

/// The types that can be in a name.
pub const TYPES: [&str; 11] =
    ["a", "aaaa", "cname", "dname", "mx", "naptr", "ns", "ptr", "srv", "tlsa", "txt"];

/// The types that a name without a type covers: those that external-dns manages by default, except AAAA.
const UNTYPED: [&str; 2] = ["a", "cname"];

const SEPARATORS: [char; 3] = ['-', '.', '_'];

/// Common values of `--txt-wildcard-replacement`.
const WILDCARD_WORDS: [&str; 7] = ["wildcard", "wild", "wc", "star", "asterisk", "any", "all"];

/// Encrypted content has a nonce, a tag and a gzip frame, 46 bytes in all, around at least the heritage and an owner.
/// Verification tokens in Base64 have up to 64 bytes.
const ENCRYPTED_BYTES_MIN: usize = 72;

/// The type, in lower case, and the index of each record of a name. Ownership records are not among them.
pub type Records = BTreeMap<String, Vec<(String, usize)>>;

/// An ownership record.
pub struct Claim {
    /// Its index among the records.
    pub at: usize,
    /// Its name as external-dns meant it.
    pub name: String,
    /// The ID of its instance of external-dns, or `None` if it only looks encrypted.
    pub owner: Option<String>,
    /// Whether it has an owner, or a type in its name. Every version that can encrypt writes such a name.
    pub is_credible: bool,
}

impl Claim {
    /// Returns `None` for the content of any other record.
    #[must_use]
    pub fn read(at: usize, name: &str, content: &str, zone: &str) -> Option<Self> {
        let labels = || content.trim_matches('"').split(',');
        let owner = labels().find_map(|it| it.strip_prefix("external-dns/owner=")).unwrap_or_default();
        let owner = labels().any(|it| it == HERITAGE).then(|| owner.to_owned());
        let bytes = || base64::engine::general_purpose::STANDARD.decode(content).map_or(0, |it| it.len());
        // The name for an apex can be outside the zone, as in `a-example.com`, and Cloudflare then appends the zone.
        let name = name.strip_suffix(&format!(".{zone}")).filter(|it| it.ends_with(zone)).unwrap_or(name);
        let is_credible = owner.is_some() || !named_types(name.trim_end_matches(zone)).is_empty();
        (owner.is_some() || bytes() >= ENCRYPTED_BYTES_MIN).then(|| Self {
            at,
            name: name.to_owned(),
            owner,
            is_credible,
        })
    }
}

/// How well a reading stands on its own. Any name could also be left over from a host that no longer exists.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Confidence {
    Unlikely,
    Likely,
    Certain,
}

/// A prefix and a suffix without the type, which is how the old format has them.
type Affix = (String, String);

/// One way to split a name.
struct Reading<'r> {
    affix: Affix,
    host: &'r str,
    records: Vec<usize>,
    confidence: Confidence,
    /// The characters of the name that the host and the type account for. A type counts for one more than its text,
    /// because external-dns reads `a-www` as `www` even if both exist.
    explained: usize,
}

/// The evidence for one affix.
struct Support<'r> {
    claims: usize,
    first_host: &'r str,
    /// Whether it has a certain reading, or several hosts.
    is_proven: bool,
}

/// Returns the records of each claim of one owner, and whether that is certain.
#[must_use]
pub fn owned(claims: &[Claim], records: &Records, zones: &[String]) -> Vec<(Vec<usize>, bool)> {
    let mut support: BTreeMap<Affix, Support<'_>> = BTreeMap::new();
    for claim in claims {
        let mut readings = readings(&claim.name, records, zones);
        readings.retain(|it| it.confidence > Confidence::Unlikely);
        readings.dedup_by(|one, other| one.affix == other.affix);
        for Reading { affix, host, confidence, .. } in readings {
            let support =
                support.entry(affix).or_insert(Support { claims: 0, first_host: host, is_proven: false });
            support.claims += 1;
            support.is_proven |= confidence == Confidence::Certain || host != support.first_host;
        }
    }
    let is_affix_known = support.values().any(|it| it.is_proven && 2 * it.claims >= claims.len());
    let is_proven = |reading: &Reading<'_>| {
        support.get(&reading.affix).is_some_and(|it| it.is_proven || it.first_host != reading.host)
    };
    let resolve = |claim: &Claim| {
        let mut readings = readings(&claim.name, records, zones);
        readings.retain(|it| is_proven(it) || it.confidence == Confidence::Likely && !is_affix_known);
        let rank =
            |it: &Reading<'_>| (support.get(&it.affix).map(|it| it.claims), it.confidence, it.explained);
        let best = readings.into_iter().max_by_key(rank);
        let beats = |wildcard: &Reading<'_>, best: &Reading<'_>| {
            best.confidence < Confidence::Certain
                && wildcard.explained >= best.host.len()
                && (wildcard.confidence == Confidence::Certain || !is_proven(best))
        };
        match wildcard(&claim.name, records).filter(|it| best.as_ref().is_none_or(|best| beats(it, best))) {
            Some(wildcard) => (wildcard.records, wildcard.confidence == Confidence::Certain),
            None => best.map(|best| (best.records.clone(), is_proven(&best))).unwrap_or_default(),
        }
    };
    claims.iter().map(resolve).collect()
}

/// Returns the ownership records of each record that has any, all by index. A record is its name, type and content.
#[must_use]
pub fn ownership_records(all: &[[&str; 3]], zone: &str) -> BTreeMap<usize, Vec<usize>> {
    let (mut records, mut claims) = (Records::new(), Vec::new());
    for (at, [name, record_type, content]) in all.iter().enumerate() {
        match content.contains(HERITAGE) {
            true => claims.extend(Claim::read(at, name, content, zone)),
            false => {
                records.entry((*name).to_owned()).or_default().push((record_type.to_ascii_lowercase(), at))
            }
        }
    }
    claims.sort_by(|one, other| one.owner.cmp(&other.owner));
    let mut found: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
    for claims in claims.chunk_by(|one, other| one.owner == other.owner) {
        for (claim, (owned, _)) in claims.iter().zip(owned(claims, &records, &[zone.to_owned()])) {
            owned.iter().for_each(|at| found.entry(*at).or_default().push(claim.at));
        }
    }
    found
}

/// Returns a warning for each record that has [`ownership_records`].
#[must_use]
pub fn warnings(all: &[[&str; 3]], zone: &str) -> BTreeMap<usize, String> {
    let warning = |found: Vec<usize>| {
        let names = Vec::from_iter(found.iter().filter_map(|at| Some(all.get(*at)?[0])));
        format!("{WARNING} until you delete its TXT record {}", names.join(" and "))
    };
    ownership_records(all, zone).into_iter().map(|(at, found)| (at, warning(found))).collect()
}

/// Returns the [`warnings`] by ID, for the JSON of a zone's records.
pub(super) fn rivals(list: &[&str], zone: &str) -> BTreeMap<String, String> {
    if !list.iter().any(|it| it.contains(HERITAGE)) {
        return BTreeMap::new();
    }
    let fields = |it: Value| ["id", "name", "type", "content"].map(|name| text(&it, name).to_owned());
    let records = Vec::from_iter(list.iter().filter_map(|it| serde_json::from_str(it).ok()).map(fields));
    let all = Vec::from_iter(records.iter().map(|[_, rest @ ..]| rest.each_ref().map(String::as_str)));
    warnings(&all, zone)
        .into_iter()
        .filter_map(|(at, text)| Some((records.get(at)?[0].clone(), text)))
        .collect()
}

/// The types that are words of a text. `txt` is more often a part of the affix.
fn named_types(text: &str) -> Vec<&str> {
    text.split(SEPARATORS).filter(|word| TYPES.contains(word) && *word != "txt").collect()
}

/// Returns the indexes of the records that have one of these types.
#[must_use]
pub fn of_types(records: &[(String, usize)], types: &[&str]) -> Vec<usize> {
    records
        .iter()
        .filter(|(record_type, _)| types.contains(&record_type.as_str()))
        .map(|(_, at)| *at)
        .collect()
}

/// Returns each split of a name into the text before a host, the host, and the text after its first label.
fn splits(name: &str) -> Vec<(&str, String, &str)> {
    let mut splits =
        Vec::from_iter(name.char_indices().map(|(at, _)| (&name[..at], name[at..].to_owned(), "")));
    let typed = name.split_once('-').filter(|(word, _)| TYPES.contains(word)).map(|(word, _)| word.len() + 1);
    for (before, rest) in [0].into_iter().chain(typed).map(|at| name.split_at(at)) {
        let label = rest.find('.').unwrap_or(0);
        for end in (1..=label).filter(|at| rest.is_char_boundary(*at)) {
            let dots = rest.match_indices('.').filter(|(dot, _)| *dot > end);
            splits.extend(
                dots.map(|(dot, _)| (before, [&rest[..end], &rest[dot..]].concat(), &rest[end..dot])),
            );
        }
    }
    splits
}

fn readings<'r>(name: &str, records: &'r Records, zones: &[String]) -> Vec<Reading<'r>> {
    let mut readings = Vec::new();
    for (before, host, after) in splits(name) {
        let Some((host, of_host)) = records.get_key_value(&host) else { continue };
        let named = [named_types(before), named_types(after)].concat();
        let prefix = before.strip_suffix('.').unwrap_or(before);
        let last_label = prefix.rsplit('.').next().unwrap_or_default();
        // Every name ends with its zone, so the apex needs a prefix that does not look like a host's name.
        let is_like_host =
            !last_label.starts_with('_') && last_label.rsplit('-').next() != named.last().copied();
        let is_unlikely = zones.contains(host) && (prefix.contains('.') || !named.is_empty()) && is_like_host;
        let mut add = |record_type: Option<&str>, affix: Affix, is_certain: bool| {
            let is_named = record_type.is_some_and(|it| named.contains(&it));
            let confidence = match is_certain {
                _ if !named.is_empty() && !is_named => Confidence::Unlikely,
                true if record_type != Some("txt") => Confidence::Certain,
                false if is_unlikely => Confidence::Unlikely,
                _ => Confidence::Likely,
            };
            let explained = host.len() + record_type.filter(|_| is_named).map_or(0, |it| it.len() + 2);
            let records = of_types(of_host, record_type.as_ref().map_or(&UNTYPED[..], std::slice::from_ref));
            readings.extend((!records.is_empty()).then_some(Reading {
                affix,
                host,
                records,
                confidence,
                explained,
            }));
        };
        // No label of a host ends with a hyphen.
        let is_prefix = before.ends_with("-.");
        let has_one_affix = before.is_empty() || after.is_empty();
        for word in TYPES {
            if let Some(prefix) = before.strip_suffix('-').and_then(|it| it.strip_suffix(word)) {
                if word != "a" || !prefix.ends_with("aaa") {
                    add(Some(word), (prefix.to_owned(), after.to_owned()), after.is_empty());
                }
                continue;
            }
            let without = |text: &str, at| [&text[..at], &text[at + word.len()..]].concat();
            for (at, _) in before.match_indices(word).filter(|_| has_one_affix) {
                let is_certain = named.contains(&word) && (is_prefix || last_label == word);
                add(Some(word), (without(before, at), String::new()), is_certain);
            }
            for (at, _) in after.match_indices(word).filter(|_| has_one_affix) {
                add(Some(word), (String::new(), without(after, at)), false);
            }
        }
        // It comes last, and so wins against a type that is in the affix by chance, such as the `ns` of `dns`.
        if has_one_affix {
            add(None, (before.to_owned(), after.to_owned()), is_prefix || host == name);
        }
    }
    let longest =
        readings.iter().filter(|it| it.confidence > Confidence::Unlikely).map(|it| it.explained).max();
    for reading in readings.iter_mut().filter(|it| Some(it.explained) < longest) {
        reading.confidence = reading.confidence.min(Confidence::Likely);
    }
    readings
}

/// Reads a name as that of the nearest wildcard, whose `*` was replaced with an unknown word.
fn wildcard<'r>(name: &str, records: &'r Records) -> Option<Reading<'r>> {
    name.match_indices('.').find_map(|(dot, _)| {
        let (head, rest) = name.split_at(dot);
        let (host, of_host) = records.get_key_value(&format!("*{rest}"))?;
        let named = named_types(head);
        let records = of_types(of_host, if named.is_empty() { &UNTYPED[..] } else { &named[..] });
        let is_certain = head.split(SEPARATORS).any(|word| WILDCARD_WORDS.contains(&word));
        let confidence = if is_certain { Confidence::Certain } else { Confidence::Likely };
        (!records.is_empty()).then(|| Reading {
            affix: Affix::default(),
            host,
            records,
            confidence,
            explained: rest.len(),
        })
    })
}
