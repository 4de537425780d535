//! Reads the records of a BIND zone file into the form in which Cloudflare returns them.

mod entries;

use std::collections::BTreeMap;
use std::rc::Rc;

use anyhow::{Context, anyhow, bail};
use domain::base::iana::Class;
use domain::base::name::ToLabelIter;
use domain::rdata::ZoneRecordData;
use domain::zonefile::inplace::{self, ScannedDname, ScannedRecord, Zonefile};
use kinds::hooks::domain_name;
use plan::model::message::listed;
use plan::shape::inventory::ObjectList;
use serde_json::{Value, json};

use self::entries::Entry;
use super::object::{Inventory, Object, RECORD, State, ZONE};
use super::{foreign, names};
use crate::output::terminal::{cut, escaped};

/// Cloudflare's range of TTLs, besides 1 for automatic. Values below 60 need an Enterprise plan.
const TTL_MIN: u32 = 30;
const TTL_MIN_OF_EVERY_PLAN: u32 = 60;
const TTL_MAX: u32 = 86_400;

/// The most records in a file. It is what `kflare plan` reads at once.
const RECORDS_MAX: usize = 50_000;

/// The maximum length of the parser's message, which may quote the input.
const MESSAGE_CHARACTERS: usize = 200;

/// Precedes the tags in a comment of Cloudflare's own export.
const TAGS: &str = "cf_tags=";

/// Reads the records of one zone. `zone` overrides the name that the file gives.
pub(super) fn read(file: &str, text: &str, zone: Option<&str>) -> anyhow::Result<Inventory> {
    let file = escaped(file);
    let text = &text.replace("\r\n", "\n").replace('\r', "\n");
    let entries = entries::split(text).map_err(|(line, problem)| anyhow!("{file}:{line}: {problem}"))?;
    if entries.len() > RECORDS_MAX {
        bail!("{file} has more than {RECORDS_MAX} records: split it into several files");
    }
    let zone = zone.map(str::to_owned).or_else(|| zone_name(&entries, text));
    let zone =
        zone.with_context(|| format!("{file} does not say which zone it is for: name its zone with --zone"))?;
    let records = parse(&entries, &zone)
        .map_err(|problem| anyhow!("{file}:{}", cut(&escaped(&problem), MESSAGE_CHARACTERS)))?;

    let mut inventory = Inventory { is_from_file: true, ..Inventory::default() };
    let list = |kind| {
        kinds::kind(kind).and_then(|kind| ObjectList::all(kind, "", "").pop()).map(Rc::new).context(kind)
    };
    let account = kinds::kind(ZONE).and_then(kinds::Kind::parent).context(ZONE)?.kind;
    inventory.objects.push(Object::new(&list(account)?, None, 0, json!({}), State::Assumed));
    inventory.objects.push(Object::new(&list(ZONE)?, Some(0), 0, json!({ "name": zone }), State::Assumed));
    let (list, mut lines, mut adjusted) = (list(RECORD)?, BTreeMap::new(), Vec::new());
    for (entry, record) in records {
        let mut object = Object::new(&list, Some(1), entry.line, wire(entry, &record), State::Selected);
        if object.wire["type"] == "SOA" {
            // Cloudflare's export leaves out this name's final dot.
            object.wire["name"] = json!(zone);
        }
        // The key serves as the ID, so that names stay the same when lines move.
        object.wire["id"] = json!(format!("{:?}", object.key()));
        let first = *lines.entry(object.key()).or_insert(entry.line);
        object.obstacle = obstacle(&object.wire, &zone)
            .or_else(|| (first != entry.line).then(|| format!("it repeats line {first}")));
        if object.obstacle.is_none() && object.wire["ttl"] != record.ttl().as_secs() {
            adjusted.push(format!("line {}", entry.line));
        }
        inventory.objects.push(object);
    }
    if !adjusted.is_empty() {
        let range = format!("{TTL_MIN_OF_EVERY_PLAN} to {TTL_MAX} seconds");
        inventory.notes.push(format!(
            "the TTL was changed to fit Cloudflare's range of {range} in {}",
            listed(&adjusted)
        ));
    }
    names::assign(&mut inventory, None);
    foreign::mark(&mut inventory);
    Ok(inventory)
}

/// The owner of the SOA record, or else the first origin, or else the domain in the header of Cloudflare's export.
fn zone_name(entries: &[Entry], text: &str) -> Option<String> {
    let soa = entries
        .iter()
        .find(|entry| !entry.is_indented && entry.record().0 == "SOA")
        .map(|entry| &entry.words[0]);
    let origins = entries.iter().filter(|entry| entry.directive().is_some_and(|name| name == "$ORIGIN"));
    let header = text.lines().find_map(|line| line.strip_prefix(";; Domain:")).map(str::trim);
    let names = soa
        .into_iter()
        .chain(origins.filter_map(|entry| entry.words.get(1)))
        .map(String::as_str)
        .chain(header);
    names.filter_map(|name| domain_name::parse(name).ok()).find(|name| name.contains('.'))
}

/// Returns each record with its entry. The error starts with a line number.
fn parse<'e>(entries: &'e [Entry], zone: &str) -> Result<Vec<(&'e Entry, ScannedRecord)>, String> {
    let is_unsupported =
        |entry: &&Entry| entry.directive().is_some_and(|name| name != "$ORIGIN" && name != "$TTL");
    if let Some(entry) = entries.iter().find(is_unsupported) {
        return Err(format!(
            "{}: {} is not supported: expand it first, for example with named-compilezone",
            entry.line, entry.words[0]
        ));
    }
    let mut parser = Zonefile::new();
    parser.set_default_class(Class::IN);
    parser.extend_from_slice(format!("$ORIGIN {zone}.\n").as_bytes());
    entries.iter().for_each(|entry| parser.extend_from_slice(format!("{}\n", entry.normalized()).as_bytes()));
    let (mut records, mut expected) =
        (Vec::new(), entries.iter().filter(|entry| entry.directive().is_none()));
    for parsed in parser {
        match parsed {
            Ok(inplace::Entry::Record(record)) => {
                records.extend(expected.next().map(|entry| (entry, record)))
            }
            Ok(inplace::Entry::Include { .. }) => {}
            Err(error) => return Err(located(&error.to_string(), entries, expected.next())),
        }
    }
    Ok(records)
}

/// Rewrites the parser's `LINE:COLUMN: PROBLEM`, whose lines are the entries after one added directive.
fn located(message: &str, entries: &[Entry], next: Option<&Entry>) -> String {
    let mut parts = message.splitn(3, ':');
    let reported = parts.next().and_then(|line| entries.get(line.parse::<usize>().ok()?.checked_sub(2)?));
    // After the last word of an entry, the parser has already counted the next line.
    let entry = reported.into_iter().chain(next).min_by_key(|entry| entry.line).or(entries.last());
    let (line, words) = entry.map(|entry| (entry.line, entry.words.join(" "))).unwrap_or_default();
    format!("{line}: invalid zone file entry ({}): {words}", parts.nth(1).unwrap_or(message).trim())
}

fn wire(entry: &Entry, record: &ScannedRecord) -> Value {
    let (record_type, data) = entry.record();
    let mut data = data.to_vec();
    let target = match record.data() {
        ZoneRecordData::Cname(it) => Some((0, it.cname())),
        ZoneRecordData::Ns(it) => Some((0, it.nsdname())),
        ZoneRecordData::Ptr(it) => Some((0, it.ptrdname())),
        ZoneRecordData::Mx(it) => Some((1, it.exchange())),
        ZoneRecordData::Https(it) => Some((1, it.target())),
        ZoneRecordData::Svcb(it) => Some((1, it.target())),
        ZoneRecordData::Srv(it) => Some((3, it.target())),
        ZoneRecordData::Naptr(it) => Some((5, it.replacement())),
        _ => None,
    };
    if let Some((word, name)) = target.and_then(|(at, name)| Some((data.get_mut(at)?, name))) {
        *word = dotted(name);
    }
    if record_type == "TXT" {
        data.iter_mut().filter(|word| !word.starts_with('"')).for_each(|word| *word = format!("\"{word}\""));
    }
    let has_priority = matches!(record_type.as_str(), "MX" | "URI") && !data.is_empty();
    let priority = has_priority.then(|| data.remove(0));
    let ttl = match record.ttl().as_secs() {
        ttl @ (0 | 2..TTL_MIN) => ttl.max(TTL_MIN_OF_EVERY_PLAN),
        ttl => ttl.min(TTL_MAX),
    };
    let (comment, tags) = entry.comment.rsplit_once(TAGS).unwrap_or((&entry.comment, ""));
    let (reserved, tags): (Vec<String>, Vec<String>) =
        split_tags(tags).into_iter().partition(|tag| tag.starts_with("cf-"));
    let has = |tag: &str| reserved.iter().any(|it| it == tag);
    json!({
        "type": record_type, "name": dotted(record.owner()), "content": data.join(" "), "priority": priority, "ttl": ttl,
        "proxied": has("cf-proxied:true"), "settings": { "flatten_cname": has("cf-flatten-cname") },
        "comment": comment.trim(), "tags": tags,
    })
}

/// Formats an absolute name without its final dot, except for the root.
fn dotted(name: &ScannedDname) -> String {
    // The library takes an @ in the data for a label before the origin.
    let labels = name
        .iter_labels()
        .map(|label| String::from_utf8_lossy(label.as_slice()))
        .skip_while(|label| label == "@");
    let name = Vec::from_iter(labels.filter(|label| !label.is_empty())).join(".");
    if name.is_empty() { ".".to_owned() } else { name }
}

/// Splits tags at commas. A value with a comma or a quote is in quotes, with backslashes as escapes.
fn split_tags(text: &str) -> Vec<String> {
    let (mut tags, mut tag, mut is_quoted, mut characters) =
        (Vec::new(), String::new(), false, text.trim().chars());
    while let Some(c) = characters.next() {
        match c {
            '"' => is_quoted = !is_quoted,
            '\\' if is_quoted => tag.extend(characters.next()),
            ',' if !is_quoted => tags.push(std::mem::take(&mut tag)),
            _ => tag.push(c),
        }
    }
    tags.into_iter().chain([tag]).filter(|tag| !tag.is_empty()).collect()
}

fn obstacle(record: &Value, zone: &str) -> Option<String> {
    let name = domain_name::canonical(record["name"].as_str().unwrap_or_default());
    match record["type"].as_str().unwrap_or_default() {
        "SOA" | "RRSIG" | "NSEC" | "NSEC3" | "NSEC3PARAM" => {
            Some("Cloudflare maintains this record itself".to_owned())
        }
        "SPF" => Some("the type SPF is obsolete; make sure that a TXT record has this content".to_owned()),
        "ALIAS" | "ANAME" | "AWS" => Some(
            "it is an alias; replace it with a CNAME, which Cloudflare also allows at the apex".to_owned(),
        ),
        "NS" if name == zone => Some("Cloudflare assigns the zone's name servers".to_owned()),
        _ if name != zone && !name.ends_with(&format!(".{zone}")) => {
            Some(format!("its name is outside {zone}"))
        }
        _ if name
            .strip_suffix(zone)
            .is_some_and(|rest| format!(".{rest}").ends_with(&format!(".{zone}."))) =>
        {
            Some("its name has the zone twice; end the name in the file with a dot".to_owned())
        }
        _ => None,
    }
}
