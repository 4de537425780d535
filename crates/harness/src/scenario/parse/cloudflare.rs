//! Parses the `cf` command, which changes Cloudflare directly, as a user of the dashboard would.

use sandbox::cloudflare::PRODUCTS;

use super::super::error::Problem;
use super::super::script::{CloudflareEdit, RecordName, TunnelEdit};
use super::objects;
use super::value::{duration, fields_of, fields_with_json};
use super::words::Words;

const VERBS: [&str; 7] = ["create", "set", "delete", "token", "connect", "disconnect", "switch"];
/// The products that have their own commands.
const OBJECTS: [&str; 3] = ["record", "zone", "tunnel"];

pub(super) fn edit(words: &mut Words) -> Result<CloudflareEdit, Problem> {
    let verb = words.need("the action")?;
    if verb == "token" {
        return token(words);
    }
    if verb == "switch" {
        let word = words.need("SWITCH=VALUE")?;
        return match word.trim_start_matches("cf.").split_once('=') {
            Some((name, value)) => Ok(CloudflareEdit::Switch(name.to_owned(), value.to_owned())),
            None => Err(Problem::Malformed { word, what: "SWITCH=VALUE, as in `lag=2s`" }),
        };
    }
    if !VERBS.contains(&&*verb) {
        return Err(Problem::unknown("action", &verb, VERBS));
    }
    let what = words.need("the product, such as `record`")?;
    let generic = objects::product(&what).filter(|product| !OBJECTS.contains(product));
    if let (Some(product), "create" | "set" | "delete") = (generic, verb.as_str()) {
        return objects::edit(&verb, product, words);
    }
    let name = words.need("the name")?;
    match (verb.as_str(), what.as_str()) {
        ("create", "record") => {
            let kind = words.need("the type")?;
            let record = RecordName { name, kind: Some(kind) };
            Ok(CloudflareEdit::CreateRecord(record, fields_with_json(words)?))
        }
        ("set", "record") => {
            let (record, fields) = record(name, words.rest());
            let mut fields = fields_of(fields)?;
            fields.extend(fields_with_json(words)?);
            Ok(CloudflareEdit::SetRecord(record, fields))
        }
        ("delete", "record") => {
            let (record, surplus) = record(name, words.rest());
            match surplus.into_iter().next() {
                None => Ok(CloudflareEdit::DeleteRecord(record)),
                Some(word) => Err(words.surplus(word)),
            }
        }
        ("create", "zone") => Ok(CloudflareEdit::CreateZone(name, fields_with_json(words)?)),
        ("set", "zone") => Ok(CloudflareEdit::SetZone(name, fields_with_json(words)?)),
        ("delete", "zone") => Ok(CloudflareEdit::DeleteZone(name)),
        (verb, "tunnel") => tunnel(verb, name, words).map(CloudflareEdit::Tunnel),
        ("connect" | "disconnect", _) => Err(Problem::unknown("object type", &what, ["tunnel"])),
        _ => Err(Problem::unknown("object type", &what, PRODUCTS)),
    }
}

fn tunnel(verb: &str, name: String, words: &mut Words) -> Result<TunnelEdit, Problem> {
    let mut fields = || fields_with_json(words);
    match verb {
        "create" => Ok(TunnelEdit::Create(name, fields()?)),
        "set" => Ok(TunnelEdit::Set(name, fields()?)),
        "connect" => Ok(TunnelEdit::Connect(name, fields()?)),
        "delete" => Ok(TunnelEdit::Delete(name)),
        _ => Ok(TunnelEdit::Disconnect(name)),
    }
}

pub(super) fn is_type(word: &str) -> bool {
    word.bytes().all(|letter| letter.is_ascii_uppercase())
}

/// A name, the type if it follows, and the words after it.
pub(super) fn record(name: String, mut rest: Vec<String>) -> (RecordName, Vec<String>) {
    let kind = if rest.first().is_some_and(|word| is_type(word)) { Some(rest.remove(0)) } else { None };
    (RecordName { name, kind }, rest)
}

fn token(words: &mut Words) -> Result<CloudflareEdit, Problem> {
    const STATES: [&str; 3] = ["active", "disabled", "expired"];
    let word = words.need("the token action or status")?;
    match word.as_str() {
        "issue" => {
            let secret = words.need("the token's value")?;
            Ok(CloudflareEdit::IssueToken(secret, fields_of(words.rest())?))
        }
        "expires" => {
            let left = duration(&words.need("the time until the token expires")?)?;
            Ok(CloudflareEdit::TokenExpiry(words.next(), left))
        }
        "permissions" => {
            let list = words.need("the permissions, separated by commas")?;
            let permissions = list.split(',').map(|permission| permission.trim().to_owned()).collect();
            Ok(CloudflareEdit::TokenPermissions(permissions))
        }
        state if STATES.contains(&state) => Ok(CloudflareEdit::TokenStatus(words.next(), word)),
        _ => Err(Problem::unknown(
            "token action or status",
            &word,
            ["issue", "expires", "permissions"].into_iter().chain(STATES),
        )),
    }
}
