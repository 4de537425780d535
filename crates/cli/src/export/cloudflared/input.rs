//! Finds cloudflared's configuration in a file: the file itself, or a value of a ConfigMap or Secret in it.

use anyhow::{anyhow, bail};
use base64::Engine as _;
use kinds::json::{items, text};
use model::yaml::{self, Booleans};
use serde::de::DeserializeOwned;
use serde_json::Value;

use super::placeholder;
use super::workload::Workload;

/// A configuration has at least one of these keys.
const ORIGIN_KEYS: [&str; 5] = ["ingress", "url", "hello-world", "bastion", "unix-socket"];

/// Says where to find a configuration whose placeholders are filled in.
pub(super) const RENDERED: &str =
    "pass what cloudflared really reads, such as the output of `kubectl get configmap NAME -o yaml`";

/// The text of one configuration.
#[derive(Default)]
pub(super) struct Input {
    pub(super) text: String,
    /// The metadata of the ConfigMap or Secret that holds it, or null.
    pub(super) metadata: Value,
    /// Its place in that object, for messages.
    pub(super) place: Option<String>,
    /// What runs cloudflared, as far as the same file has it.
    pub(super) workloads: Vec<Workload>,
}

/// Parses the documents of a YAML text. An error quotes no line, because the text may hold the tunnel's credentials.
pub(super) fn documents<T: DeserializeOwned>(text: &str) -> anyhow::Result<Vec<T>> {
    yaml::documents(text, Booleans::Yaml11).map_err(|mistake| {
        let line = text.lines().nth(mistake.line.saturating_sub(1)).unwrap_or_default();
        if text.contains("{{") || placeholder::is_in(line) {
            anyhow!("{mistake}; if this is a template or has a variable, {RENDERED}")
        } else {
            anyhow!("{mistake}")
        }
    })
}

fn is_configuration(document: &Value) -> bool {
    ORIGIN_KEYS.iter().any(|key| document.get(key).is_some())
}

/// Returns the only configuration in a file.
pub(super) fn find(file: &str) -> anyhow::Result<Input> {
    let all: Vec<Value> = documents(file)?;
    if all.iter().any(|document| document.get("sops").is_some()) {
        bail!("it is encrypted with SOPS; decrypt it first, or {RENDERED}");
    }
    if all.iter().all(|document| document.get("kind").is_none()) {
        return match all.as_slice() {
            [only] if is_configuration(only) => Ok(Input { text: file.to_owned(), ..Input::default() }),
            [_, _, ..] => bail!(
                "it has several YAML documents, and cloudflared reads only the first; remove the others"
            ),
            _ => bail!(
                "it has neither `ingress` nor `url`; {RENDERED}; if the rules are in Cloudflare's dashboard, export them \
                 with --account-id"
            ),
        };
    }
    let objects = all.iter().flat_map(|document| std::iter::once(document).chain(items(document, "items")));
    let workloads = objects.clone().filter_map(Workload::of).collect();
    let (mut found, mut unreadable) = (Vec::new(), None);
    for input in objects.flat_map(values) {
        match documents::<Value>(&input.text) {
            Ok(all) if all.first().is_some_and(is_configuration) => found.push(input),
            Err(error) if input.text.contains("ingress") => {
                unreadable = Some(error.context(input.place.unwrap_or_default()));
            }
            _ => {}
        }
    }
    if found.len() > 1 {
        let places = Vec::from_iter(found.into_iter().filter_map(|input| input.place)).join(", ");
        bail!("it has several configurations ({places}); pass one at a time");
    }
    found.pop().map(|input| Input { workloads, ..input }).ok_or_else(|| {
        unreadable.unwrap_or_else(|| {
            anyhow!("it has no ConfigMap or Secret with `ingress` or `url` in a value; {RENDERED}")
        })
    })
}

/// Returns the values of a ConfigMap or Secret that are text.
fn values(object: &Value) -> Vec<Input> {
    let fields: &[(&str, bool)] = match text(object, "kind") {
        "ConfigMap" => &[("data", false), ("binaryData", true)],
        "Secret" => &[("stringData", false), ("data", true)],
        _ => &[],
    };
    let decode = |value: &str| {
        let encoded = value.replace(['\n', '\r'], "");
        String::from_utf8(base64::engine::general_purpose::STANDARD.decode(encoded).ok()?).ok()
    };
    let (metadata, mut all) = (&object["metadata"], Vec::new());
    for (field, is_encoded) in fields {
        for (key, value) in object[field].as_object().into_iter().flatten() {
            let value =
                value.as_str().and_then(|it| if *is_encoded { decode(it) } else { Some(it.to_owned()) });
            let place = format!("key {key:?} of {} {:?}", text(object, "kind"), text(metadata, "name"));
            all.extend(value.map(|text| Input {
                text,
                metadata: metadata.clone(),
                place: Some(place),
                ..Input::default()
            }));
        }
    }
    all
}
