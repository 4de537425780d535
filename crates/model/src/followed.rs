//! Completes a spec whose content comes from elsewhere, through `contentFrom`.
//!
//! Input that kflare does not fully understand changes no record. The record stays, and the status names the cause.

use std::borrow::Cow;

use kinds::hooks::domain_name;
use kinds::json::as_text;
use kinds::table::Source;
use kinds::{Reason, Resource, names};
use serde_json::Value;

use crate::difference::remove;
use crate::hold::Hold;
use crate::secret_content::{self, SECRET_KEY_REF};
use crate::{Lookup, Member, inputs};

/// The spec field that names the source.
pub const CONTENT_FROM: &str = "contentFrom";

/// The spec field that it stands for, and the status field that shows the result.
pub const CONTENT: &str = "content";

/// The spec field that leaves the content to another updater.
pub const IGNORES_CONTENT: &str = "ignoreContentChanges";

/// What jq, Python, JavaScript and Go's templates print for a missing value.
const NO_VALUE: [&str; 5] = ["null", "None", "undefined", "<nil>", "<no value>"];

/// Returns the member's spec, with the content of its source if it has one.
pub fn spec(member: &Member) -> Result<Cow<'_, Value>, Hold> {
    let mut spec = Cow::Borrowed(&member.object.spec);
    if let Some(content) = content(member)? {
        spec.to_mut()[CONTENT] = content.into();
    }
    Ok(spec)
}

/// Returns a spec with a placeholder for the content of its source, which is enough to name its object.
#[must_use]
pub fn with_placeholder(spec: &Value) -> Cow<'_, Value> {
    let mut spec = Cow::Borrowed(spec);
    if spec.get(CONTENT_FROM).is_some() {
        spec.to_mut()[CONTENT] = placeholder(as_text(&spec["type"])).into();
    }
    spec
}

/// Returns a resource's spec, with the content of its source if its status shows that.
#[must_use]
pub fn with_shown_content(object: &Resource) -> Cow<'_, Value> {
    let mut spec = Cow::Borrowed(&object.spec);
    if spec.get(CONTENT_FROM).is_some() && object.status[CONTENT].is_string() {
        spec.to_mut()[CONTENT] = object.status[CONTENT].clone();
    }
    spec
}

/// Returns a content that is reserved for documentation.
#[must_use]
pub fn placeholder(record_type: &str) -> &'static str {
    match record_type {
        "A" => "192.0.2.0",
        "AAAA" => "2001:db8::",
        _ => "unknown.invalid",
    }
}

/// Shows the content of the member's source once its object has it.
pub fn record(member: &Member, hold: Option<&Hold>, status: &mut Value) {
    match content(member) {
        _ if secret_content::applies(member) => drop(remove(status, &format!("/{CONTENT}"))),
        Ok(Some(content)) if hold.is_none() => status[CONTENT] = content.into(),
        Ok(None) if member.kind.field(CONTENT).is_some() => drop(remove(status, &format!("/{CONTENT}"))),
        _ => {}
    }
}

/// Returns the content of the member's source, or `None` if it has no source.
pub fn content(member: &Member) -> Result<Option<String>, Hold> {
    let Some(from) = member.object.spec.get(CONTENT_FROM) else { return Ok(None) };
    let unavailable = |why: &str| {
        Hold::new(Reason::SourceUnavailable, format!("the record is left as it is, because {why}"))
    };
    let mut inputs = [(Source::ConfigMap, "configMapKeyRef"), (Source::Secret, SECRET_KEY_REF)].into_iter();
    match (&member.related.followed, inputs.find_map(|(source, field)| Some((source, from.get(field)?)))) {
        (Lookup::Found(content), _) => Ok(Some(content.clone())),
        (Lookup::Unknown(why), _) => Err(unavailable(why)),
        (_, None) => Err(unavailable("its source has not been read yet")),
        (_, Some((source, reference))) => {
            let (name, key) = (as_text(&reference["name"]), as_text(&reference["key"]));
            // This comes first, so that no message tells which keys such a Secret has.
            let labels = secret_content::secret(member).map(|secret| &secret.metadata.labels);
            if labels.is_some_and(|labels| labels.get(names::PUBLISH_IN_DNS).is_none_or(|it| it != "true")) {
                return Err(unavailable(&format!(
                    "Secret {}/{name} lacks the label {}=true; add it if anyone may see the Secret's values in DNS",
                    member.object.metadata.namespace,
                    names::PUBLISH_IN_DNS
                )));
            }
            let all = inputs::resolve(member, member.kind.inputs.iter())?;
            let data = all.get(&(source, name.to_owned()));
            let text =
                data.and_then(|it| str::from_utf8(it.entries.get(key)?).ok()).unwrap_or_default().trim();
            if text.is_empty() {
                let why = format!("key {key:?} of the {} has no text; give it a value", source.name());
                return Err(unavailable(&why));
            }
            if let Some(why) = implausible(as_text(&member.object.spec["type"]), text) {
                return Err(unavailable(&format!("key {key:?} of the {} {why}", source.name())));
            }
            Ok(Some(text.to_owned()))
        }
    }
}

/// Says why a value that is valid for a record type is more likely a mistake, such as the output of a failed job. The
/// text follows the name of the value's place, and does not quote the value, which may be secret.
pub fn implausible(record_type: &str, value: &str) -> Option<&'static str> {
    let is_one_word = !value.trim_end_matches('.').contains('.') && domain_name::parse(value).is_ok();
    match record_type {
        "TXT" if NO_VALUE.contains(&value) => Some(
            "is what a program prints for a missing value; check what writes it, or put it in double quotes",
        ),
        // Some domains say in this way that they accept no mail.
        "MX" if value.trim_end_matches('.') == "localhost" => None,
        // `@` is the zone's own name.
        "CNAME" | "MX" | "NS" | "PTR" | "SRV" if is_one_word && value != "@" => {
            Some("is a word without a domain; write a full hostname, such as lb.example.com")
        }
        _ => None,
    }
}

/// Whether the member follows an address, which an earlier updater may have left an outdated record for.
pub fn follows_address(member: &Member) -> bool {
    let spec = &member.object.spec;
    spec.get(CONTENT_FROM).is_some() && matches!(as_text(&spec["type"]), "A" | "AAAA")
}
