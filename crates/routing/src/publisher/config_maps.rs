//! Parses what a DNSPublisher reads from ConfigMaps: lists of records, and its default targets.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use kinds::spelling::lookalike;
use kinds::upload::Data;
use kinds::{Key, Resource};
use model::dns::publisher_filters::type_of;
use model::yaml::{self, Booleans};
use model::{Lookup, followed};
use serde_json::Value;

use super::settings::{KeyRef, PublisherSettings};
use super::targets::normalized;
use crate::types::{SERVICE, Watched};

/// The kind ConfigMap. It is read by name, and only its metadata is watched.
pub const CONFIG_MAP: Watched = Watched { kind: "ConfigMap", plural: "ConfigMaps", ..SERVICE };

/// The fields of a record in a list. They have the names of Cloudflare's API, which Terraform's provider uses too.
const FIELDS: [&str; 7] = ["name", "type", "content", "ttl", "proxied", "priority", "comment"];

/// One record of a list. Terraform writes every value of a map as a string, so each is kept as text.
#[derive(Clone, Debug)]
pub(super) struct ListedRecord {
    pub(super) name: String,
    pub(super) kind: String,
    pub(super) content: Option<String>,
    pub(super) ttl: Option<String>,
    pub(super) proxied: Option<String>,
    /// Whether `proxied` is there, but has no value.
    pub(super) is_proxied_blank: bool,
    pub(super) priority: Option<String>,
    pub(super) comment: Option<String>,
}

/// The records of one ConfigMap.
#[derive(Clone, Debug)]
pub(super) struct RecordList {
    /// The ConfigMap, without its data.
    pub(super) object: Resource,
    /// The records of all its listed keys, or why they are unknown.
    pub(super) records: Result<Vec<ListedRecord>, String>,
}

/// What the ConfigMaps of one DNSPublisher held when they were last read.
#[derive(Clone, Debug, Default)]
pub struct ConfigMaps {
    pub(super) lists: BTreeMap<Key, RecordList>,
    pub(super) default_targets: Option<Result<Vec<String>, String>>,
}

impl ConfigMaps {
    /// Parses the ConfigMaps that a publisher names. `read` returns one of them.
    #[must_use]
    pub fn parse(publisher: &Resource, read: impl Fn(&Key) -> Lookup<Arc<Data>>) -> Self {
        let mut parsed = Self::default();
        let Ok(settings) = PublisherSettings::of(publisher) else { return parsed };
        for reference in &settings.config_maps {
            let (key, found) = (reference.object(), read(&reference.object()));
            let metadata = found.found().map(|data| data.metadata.clone()).unwrap_or_default();
            let mut object = Resource { metadata, ..Resource::default() };
            (object.metadata.namespace, object.metadata.name) =
                (key.namespace.to_string(), key.name.to_string());
            let list = parsed.lists.entry(key).or_insert(RecordList { object, records: Ok(Vec::new()) });
            match (&mut list.records, parse_value(reference, &found, "sources.configMaps", parse_records)) {
                (Ok(records), Ok(more)) => records.extend(more),
                (Ok(_), Err(why)) => list.records = Err(why),
                (Err(_), _) => {}
            }
        }
        parsed.default_targets = settings.default_targets_ref().map(|reference| {
            parse_value(reference, &read(&reference.object()), "defaultTargetsFrom", parse_targets)
        });
        parsed
    }

    /// Returns a ConfigMap with a list, if it exists.
    #[must_use]
    pub fn object(&self, key: &Key) -> Option<&Resource> {
        Some(&self.lists.get(key)?.object).filter(|object| !object.metadata.uid.is_empty())
    }

    /// Returns the first reason why a ConfigMap cannot be used.
    pub(super) fn failure(&self) -> Option<&String> {
        let of_lists = self.lists.values().find_map(|list| list.records.as_ref().err());
        of_lists.or(self.default_targets.as_ref().and_then(|targets| targets.as_ref().err()))
    }
}

/// Parses the value that a reference selects. `field` is the place of the reference in the spec.
fn parse_value<T>(
    reference: &KeyRef,
    found: &Lookup<Arc<Data>>,
    field: &str,
    parse: fn(&str) -> Result<T, String>,
) -> Result<T, String> {
    let (object, key) = (reference.object(), &reference.key);
    let data = match found {
        Lookup::Found(data) => data,
        Lookup::Missing => {
            return Err(format!("ConfigMap {object} does not exist; create it, or correct spec.{field}"));
        }
        Lookup::Unknown(why) => return Err(format!("ConfigMap {object} cannot be read: {why}")),
        Lookup::Unread => return Err(format!("ConfigMap {object} has not been read yet")),
    };
    let Some(bytes) = data.entries.get(key) else {
        return Err(format!("ConfigMap {object} has no key {key:?}; add it, or correct spec.{field}"));
    };
    let text = str::from_utf8(bytes).map_err(|_| "it is not UTF-8 text; correct it".to_owned());
    text.and_then(parse).map_err(|why| format!("key {key:?} of ConfigMap {object} is invalid: {why}"))
}

fn parse_targets(text: &str) -> Result<Vec<String>, String> {
    let words = text.split(|c: char| c == ',' || c.is_whitespace()).filter(|word| !word.is_empty());
    let targets = Vec::from_iter(words.map(str::to_owned));
    let is_valid = match targets.as_slice() {
        [] => false,
        [only] if type_of(only) == "CNAME" => {
            normalized("CNAME", only).is_some() && followed::implausible("CNAME", only).is_none()
        }
        all => all.iter().all(|target| type_of(target) != "CNAME"),
    };
    if !is_valid {
        return Err("write one hostname or IP addresses, such as 192.0.2.1".to_owned());
    }
    Ok(targets)
}

fn parse_records(text: &str) -> Result<Vec<ListedRecord>, String> {
    let mut documents: Vec<Value> =
        yaml::documents(text, Booleans::Strict).map_err(|mistake| mistake.to_string())?;
    if documents.len() > 1 {
        return Err(
            "it has several YAML documents; remove the lines with ---, so that it is one list".to_owned()
        );
    }
    // An empty text is more likely a failed template than the wish to delete every record.
    let Some(Value::Array(entries)) = documents.pop() else {
        return Err("it is no list; write a YAML or JSON list of records, or [] for none".to_owned());
    };
    // A template leaves a field blank if its variable is unset. A key without a colon is a slip.
    let blank = yaml::blank_keys(text);
    if let Some(slip) = blank.iter().find(|blank| !blank.has_colon) {
        return Err(format!("line {}: {}", slip.line, describe_empty(&slip.key)));
    }
    let blank_proxied =
        BTreeSet::from_iter(blank.iter().filter(|blank| blank.key == "proxied").map(|blank| blank.item));
    let parse = |(index, entry)| match parse_record(entry) {
        Ok(record) => Ok(ListedRecord { is_proxied_blank: blank_proxied.contains(&index), ..record }),
        Err(why) => Err(format!("record {}: {why}", index + 1)),
    };
    entries.into_iter().enumerate().map(parse).collect()
}

/// Explains a key without a value. In a mapping on one line, almost every slip results in one.
fn describe_empty(key: &str) -> String {
    let field = FIELDS.into_iter().find(|field| key.starts_with(field));
    match (key.chars().find_map(lookalike), field) {
        (Some(what), _) => format!("{key:?} has {what}"),
        (None, Some(field)) if field == key => format!("{field} has no value; give it one, or remove it"),
        (None, Some(field)) => {
            format!("the field {key:?} is unknown; write `{field}: VALUE`, with a colon and a space")
        }
        (None, None) => format!(
            "the field {key:?} is unknown and has no value; if it is the rest of a value with a comma, put quotes around \
             that value"
        ),
    }
}

fn parse_record(entry: Value) -> Result<ListedRecord, String> {
    let Value::Object(mut fields) = entry else {
        return Err(
            "it has no fields; write it like {name: www.example.com, type: A, content: 192.0.2.1}".to_owned()
        );
    };
    fields.retain(|_, value| !value.is_null());
    for (field, value) in &mut fields {
        if !FIELDS.contains(&field.as_str()) {
            return Err(format!("the field {field:?} is unknown; use {}", FIELDS.join(", ")));
        }
        let is_text = ["content", "comment"].contains(&field.as_str());
        match value {
            Value::String(_) => {}
            // YAML would have changed a text such as 007 or 1.10.
            Value::Number(_) | Value::Bool(_) if !is_text => {
                // Some programs write each number with a fraction.
                *value = value.to_string().trim_end_matches(".0").into();
            }
            _ => {
                return Err(format!(
                    "{field} must be one string; put quotes around it, or write one record for each value"
                ));
            }
        }
    }
    let text = |field: &str| fields.get(field).and_then(Value::as_str).map(str::to_owned);
    let required = |field: &str| text(field).ok_or_else(|| format!("it has no {field}; add it"));
    let record = ListedRecord {
        name: required("name")?,
        kind: required("type")?,
        content: text("content"),
        ttl: text("ttl"),
        proxied: text("proxied"),
        is_proxied_blank: false,
        priority: text("priority"),
        comment: text("comment"),
    };
    if !record.name.trim_end_matches('.').contains('.') {
        return Err(format!(
            "the name {:?} has no domain; write the full name, such as www.example.com",
            record.name
        ));
    }
    Ok(record)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_may_be_yaml_or_json_with_strings_and_nulls() {
        let yaml =
            "- {name: a.example.com, type: MX, content: mail.example.com, priority: 10.0, proxied: false}";
        let json = r#"[{"name":"a.example.com","type":"MX","content":"mail.example.com","priority":"10","proxied":"false","ttl":null}]"#;
        let [yaml, json] = [yaml, json].map(|text| format!("{:?}", parse_records(text).unwrap()));
        assert_eq!(yaml, json);
        assert!(parse_records("[]").unwrap().is_empty());
    }

    #[test]
    fn a_list_may_have_aliases_and_fields_that_are_not_set() {
        let first = "---\n- &a {name: a.example.com, type: A, ttl: , content: ~, tags: null}\n";
        let list = format!("{first}{}---\n", "- {<<: *a, content: 192.0.2.1}\n".repeat(120));
        assert_eq!(parse_records(&list).unwrap().len(), 121);
    }

    #[test]
    fn the_output_of_a_failed_job_is_no_target() {
        assert!(["192.0.2.1\n2001:db8::1", "lb.example.com."].iter().all(|text| parse_targets(text).is_ok()));
        for text in ["", "null", "Too Many Requests", "192.0.2", "192.0.2.1 lb.example.com"] {
            assert!(parse_targets(text).is_err(), "{text}");
        }
    }

    #[test]
    fn a_doubtful_list_is_refused_as_a_whole() {
        for (text, problem) in [
            ("", "no list"),
            ("null", "no list"),
            ("{name: a.example.com}", "no list"),
            ("```yaml\n[]\n```", "line 1: it is the fence"),
            ("[\n  // web\n  {\n    \"name\": 1}]", "line 2: a comment"),
            ("[a.example.com]", "record 1: it has no fields"),
            (
                "[{name: a.example.com, type: A}, {name: b, type: A, value: x}]",
                "record 2: the field \"value\" is unknown",
            ),
            ("[{name: a, type: TXT, content: 007}]", "content must be one string"),
            ("[{name: a, type: A, content: [192.0.2.1]}]", "one record for each value"),
            ("[{name: '@', type: A}]", "write the full name"),
            ("[{type: A}]", "it has no name"),
            ("- {name: a, type: A}\n---\n- {name: b, type: A}", "document"),
            ("- {name: a, name: b, type: A}", "line 1: the key \"name\" appears twice"),
            (
                "- {name: a.example.com, type: A,\n   proxied:true}",
                "line 2: the field \"proxied:true\" is unknown",
            ),
            ("- {name: a.example.com, type: A, proxied true}", "write `proxied: VALUE`"),
            ("- {name: a.example.com, type: A, proxied=true}", "write `proxied: VALUE`"),
            ("- {name: a.example.com, proxied, type: A}", "proxied has no value"),
            ("- {name: a.example.com, type: A, proxied:\u{a0}true}", "no-break space"),
            ("- {name: a.example.com, type: TXT, content: a,b}", "put quotes around"),
            ("- name: a.example.com\n\ttype: A", "line 2: it has a tab"),
            ("[{name: a, type: A}", "line 1"),
        ] {
            let error = parse_records(text).unwrap_err();
            assert!(error.contains(problem), "{text}: {error}");
        }
    }
}
