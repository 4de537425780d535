//! Reads the records of a BIND zone file into the form in which Cloudflare returns them, and names the lines that
//! Cloudflare would refuse or that probably do not mean what BIND reads.

mod data;
mod entries;
mod generate;
mod lines;
mod load;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::rc::Rc;

use anyhow::Context;
use kinds::hooks::dns_record::coexistence::excludes;
use kinds::hooks::domain_name;
use resources::shape::inventory::ObjectList;
use serde_json::{Value, json};

use self::entries::Entries;
pub(super) use self::lines::Lines;
use self::load::ZoneFileRecord;
use super::object::{Inventory, Object, RECORD, State, ZONE};
use super::{foreign, names};
use crate::cloudflare::is_in_zone;
use crate::manifest::source;
use crate::output::terminal::escaped;

/// The TTL that means automatic, and the range of the others on every plan.
const TTL_AUTOMATIC: u32 = 1;
const TTL_MIN: u32 = 60;
const TTL_MAX: u32 = 86_400;

/// The longest comment and the most records in a new zone on the Free plan.
const FREE_COMMENT_CHARACTERS: usize = 100;
const FREE_RECORDS: usize = 200;

/// Precedes the tags in a comment of Cloudflare's own export.
const TAGS: &str = "cf_tags=";

/// Reads the records of one zone. `zone` overrides the name that the file gives.
pub(crate) fn read(path: impl AsRef<Path>, text: &str, zone: Option<&str>) -> anyhow::Result<Inventory> {
    let file = escaped(&source::name(path.as_ref()));
    let zone = zone.map(str::to_owned).or_else(|| zone_name(text));
    let zone =
        zone.with_context(|| format!("{file} does not say which zone it is for: name its zone with --zone"))?;
    let (records, mut lines) = load::load(path.as_ref(), text, &zone)?;

    let mut inventory =
        Inventory { notes: check_together(&records, &zone, &mut lines), ..Inventory::default() };
    let list = |kind| {
        kinds::kind(kind).and_then(|kind| ObjectList::all(kind, "", "").pop()).map(Rc::new).context(kind)
    };
    let account = kinds::kind(ZONE).and_then(kinds::Kind::parent).context(ZONE)?.kind;
    inventory.objects.push(Object::new(&list(account)?, None, 0, json!({}), State::Assumed));
    inventory.objects.push(Object::new(&list(ZONE)?, Some(0), 0, json!({ "name": zone }), State::Assumed));
    let (list, is_from_cloudflare) = (list(RECORD)?, text.contains(TAGS) || text.contains(";; Domain:"));
    for mut record in records {
        let obstacle = obstacle(&record, &zone);
        if record.record_type == "SOA" {
            // Cloudflare's export leaves out this name's final dot.
            record.name.clone_from(&zone);
        }
        let (wire, notes) = wire(&record, is_from_cloudflare);
        notes.into_iter().filter(|_| obstacle.is_none()).for_each(|note| lines.note(record.position, note));
        let mut object =
            Object { obstacle, ..Object::new(&list, Some(1), record.position, wire, State::Selected) };
        // The key serves as the ID, so that names stay the same when lines move.
        object.wire["id"] = json!(format!("{:?}", object.key()));
        inventory.objects.push(object);
    }
    mark_repeats(&mut inventory.objects, &lines);
    inventory.notes.extend(lines.notes());
    inventory.lines = Some(lines);
    names::assign(&mut inventory, None);
    foreign::mark(&mut inventory);
    Ok(inventory)
}

/// The owner of the SOA record, or else the first origin, or else the domain in the header of a provider's export.
fn zone_name(text: &str) -> Option<String> {
    let valid = |name: &str| domain_name::parse(name).ok().filter(|name| name.contains('.'));
    let (mut origin, mut first_origin) = (".", None);
    for entry in Entries::new(text).flatten().take(load::RECORDS_MAX) {
        match (entry.directive().as_deref(), entry.words.as_slice()) {
            (Some("$ORIGIN"), [_, name]) => {
                (origin, first_origin) = (name, first_origin.or_else(|| valid(name)))
            }
            (None, [owner, rest @ ..])
                if !entry.is_indented && load::head(rest).is_ok_and(|it| it.1 == "SOA") =>
            {
                if let Some(name) = valid(owner).or_else(|| valid(&load::absolute(owner, origin).ok()?)) {
                    return Some(name);
                }
            }
            _ => {}
        }
    }
    let header = |line: &str| valid(line.trim_start_matches(';').strip_prefix(" Domain:")?.trim());
    first_origin.or_else(|| text.split(['\r', '\n']).find_map(header))
}

/// Checks what depends on other records. Returns the notes that are not shared by several lines.
fn check_together(records: &[ZoneFileRecord], zone: &str, lines: &mut Lines) -> Vec<String> {
    let records = Vec::from_iter(records.iter().filter(|it| obstacle(it, zone).is_none()));
    let names = |is_wanted: fn(&str) -> bool| -> BTreeSet<String> {
        records
            .iter()
            .filter(|it| is_wanted(&it.record_type))
            .map(|it| it.name.to_ascii_lowercase())
            .collect()
    };
    let (all, aliases, delegated) = (names(|_| true), names(|it| it == "CNAME"), names(|it| it == "NS"));
    let mut notes = Vec::new();
    for record in &records {
        if let Some(target) = record.doubtful_target.as_ref().filter(|it| !all.contains(*it)) {
            let line = lines.name(record.position);
            notes.push(format!("the target in {line} has no final dot, so it means {target}; add the dot if it is a full name"));
        }
        let name = record.name.to_ascii_lowercase();
        let note = match record.record_type.as_str() {
            kind if delegated.contains(&name) && excludes(kind, "NS", name == zone) => {
                "Cloudflare refuses the record in {} beside NS records of the same name; remove it"
            }
            // The NS records stay, and a second CNAME is reported as a repeat.
            "NS" | "CNAME" => continue,
            kind if aliases.contains(&name) && excludes(kind, "CNAME", name == zone) => {
                "Cloudflare refuses the address in {} beside a CNAME of the same name; remove one of them"
            }
            "DNSKEY" if name == zone => {
                "the key in {} is that of the old name servers; remove it unless they keep signing the zone"
            }
            _ => continue,
        };
        lines.note(record.position, note);
    }
    if records.len() > FREE_RECORDS {
        notes.push(format!("a new zone holds {FREE_RECORDS} records on the Free plan and 3500 on paid plans; check your quota"));
    }
    notes
}

/// Skips each record that has the key of an earlier one.
fn mark_repeats(objects: &mut [Object], lines: &Lines) {
    let (mut firsts, mut repeats) = (BTreeMap::new(), Vec::new());
    for (at, object) in objects.iter().enumerate().filter(|(_, it)| it.is_exportable()) {
        let first = *firsts.entry(object.id()).or_insert(at);
        repeats.extend((first != at).then_some((at, first)));
    }
    for (at, first) in repeats {
        let (one, other, line) =
            (objects[at].canonical(), objects[first].canonical(), lines.name(objects[first].position));
        objects[at].obstacle =
            Some(match ["content", "priority"].into_iter().find(|it| one[it] != other[it]) {
                Some(field) => {
                    format!(
                        "it differs from {line} only in its {field}, and a name can have only one of them"
                    )
                }
                None => format!("it repeats {line}"),
            });
    }
}

/// Returns the record within the limits of every plan, and the notes for its line. Defaults are left out to save memory.
fn wire(record: &ZoneFileRecord, is_from_cloudflare: bool) -> (Value, Vec<&'static str>) {
    let mut notes = Vec::new();
    let ttl = if record.ttl == TTL_AUTOMATIC { record.ttl } else { record.ttl.clamp(TTL_MIN, TTL_MAX) };
    if ttl != record.ttl {
        notes.push("the TTL was changed to fit Cloudflare's range of 60 to 86400 seconds in {}");
    } else if ttl == TTL_AUTOMATIC && !is_from_cloudflare {
        notes.push("the TTL of 1 in {} means automatic to Cloudflare, which is 300 seconds");
    }
    let mut wire =
        json!({ "type": record.record_type, "name": record.name, "content": record.data, "ttl": ttl });
    if let ("MX" | "URI", Some((priority, content))) =
        (record.record_type.as_str(), record.data.split_once(' '))
    {
        (wire["priority"], wire["content"]) = (json!(priority), json!(content));
    }
    let (comment, tags) = record.comment.rsplit_once(TAGS).unwrap_or((&record.comment, ""));
    let mut comment = comment.trim();
    match comment.char_indices().nth(FREE_COMMENT_CHARACTERS) {
        Some(_) if is_from_cloudflare => {
            notes.push("the comment in {} has over 100 characters, which needs a paid plan")
        }
        Some((end, _)) => {
            notes.push("the comment in {} was cut to the 100 characters that every plan allows");
            comment = comment[..end].trim_end();
        }
        None => {}
    }
    if !comment.is_empty() {
        wire["comment"] = json!(comment);
    }
    let (reserved, tags): (Vec<String>, Vec<String>) =
        split_tags(tags).into_iter().partition(|tag| tag.starts_with("cf-"));
    for tag in reserved {
        match tag.as_str() {
            "cf-proxied:false" => {}
            "cf-proxied:true" => wire["proxied"] = json!(true),
            "cf-flatten-cname" => {
                notes.push("the CNAME flattening in {} needs a paid plan");
                wire["settings"]["flatten_cname"] = json!(true);
            }
            _ => notes.push("an unknown tag that starts with cf- was left out in {}"),
        }
    }
    if !tags.is_empty() {
        notes.push("the tags in {} need a paid plan");
        wire["tags"] = json!(tags);
    }
    (wire, notes)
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

fn obstacle(record: &ZoneFileRecord, zone: &str) -> Option<String> {
    let name = domain_name::canonical(&record.name);
    let why = match record.record_type.as_str() {
        "SOA" | "RRSIG" | "NSEC" | "NSEC3" | "NSEC3PARAM" | "CDS" | "CDNSKEY" => {
            "Cloudflare maintains this record itself"
        }
        "SPF" => "the type SPF is obsolete; make sure that a TXT record has this content",
        "ALIAS" | "ANAME" | "AWS" => {
            "it is an alias; replace it with a CNAME, which Cloudflare also allows at the apex"
        }
        other if data::fields(other).is_none() => "Cloudflare does not support this record type",
        "NS" if name == zone => "Cloudflare assigns the zone's name servers",
        _ if !is_in_zone(&name, zone) => return Some(format!("its name is outside {zone}")),
        _ if is_in_zone(&name, &format!("{zone}.{zone}")) => {
            "its name has the zone twice; end the name in the file with a dot"
        }
        _ if name.contains('\\') => "its name has an escaped character that a DNSRecord cannot hold",
        "CNAME" | "PTR" if record.data.contains('\\') => {
            "its target has an escaped character that a DNSRecord cannot hold"
        }
        _ if record.data.contains(char::REPLACEMENT_CHARACTER) => {
            "it is not valid UTF-8; save the file in that encoding"
        }
        _ if record.comment.starts_with("AWS routing=") => {
            "it has a Route 53 routing policy, but Cloudflare would answer with every record; remove the comment from those to keep"
        }
        _ => return None,
    };
    Some(why.to_owned())
}
