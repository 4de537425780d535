//! Selects the values of Secrets that a spec puts into a JSON body.

use serde_json::Value;

use crate::Resource;
use crate::hash::short_hash;
use crate::table::{Input, SpecError};
use crate::upload::Inputs;

/// One secret of a request. It has no `Debug`, so that it cannot be printed.
pub struct SecretValue {
    /// The input that selects it.
    pub input: &'static Input,
    /// JSON pointer to its place in the body.
    pub wire: String,
    /// The secret.
    pub value: String,
    /// A hash for the status. It is keyed with the Secret's UID, so that a reader of the status cannot test guesses.
    pub hash: String,
    /// Whether the value is a placeholder for one that a dry run may not read.
    pub is_assumed: bool,
    /// The Secret's UID.
    salt: String,
}

impl SecretValue {
    /// Returns a hash for the status that also covers the digest of the form in which Cloudflare stores the value.
    #[must_use]
    pub fn hash_with(&self, stored: &str) -> String {
        format!("{}.{}", self.hash, short_hash([&self.salt, stored].map(str::as_bytes)))
    }

    /// Whether a digest is that of this URL without its key, which is its query or its last segment.
    #[must_use]
    pub fn is_without_key(&self, stored: &str) -> bool {
        let cuts = [self.value.find('?'), self.value.rfind('/')].into_iter().flatten();
        cuts.flat_map(|cut| [cut, cut + 1]).any(|end| digest(&self.value[..end]) == stored)
    }
}

/// Stands in for a secret that Cloudflare has returned. It is not keyed, so it must stay in memory.
#[must_use]
pub fn digest(value: &str) -> String {
    crate::hash::hash([value.as_bytes()])
}

/// Returns the values of those inputs that have a place in the body.
pub fn values(
    inputs: impl Iterator<Item = &'static Input>,
    resource: &Resource,
    data: &Inputs,
) -> Result<Vec<SecretValue>, SpecError> {
    let mut values = Vec::new();
    for (input, wire) in inputs.filter_map(|input| Some((input, input.wire?))) {
        for (place, secret) in input.targets(resource) {
            let selector = format!("/{}", place.replace(['.', '['], "/").replace(']', ""));
            let text = |at: String| resource.spec.pointer(&at).and_then(Value::as_str).unwrap_or_default();
            let key = text(format!("{selector}/key"));
            let data = data.get(&(input.source, secret.name.to_string()));
            let value = data.and_then(|data| std::str::from_utf8(data.entries.get(key)?).ok());
            // Such a value is a URL, and a Secret that was made from a file ends with a line break.
            let value = if input.returned { value.map(str::trim) } else { value };
            let Some((data, value)) = data.zip(value.filter(|value| !value.is_empty())) else {
                let problem =
                    format!("{key} of Secret {secret} is empty or not UTF-8 text; correct its value");
                return Err(SpecError { field: place.into_owned(), problem });
            };
            let (item, _) = selector.rsplit_once('/').unwrap_or_default();
            values.push(SecretValue {
                input,
                wire: wire.replace("{name}", text(format!("{item}/name"))),
                value: value.to_owned(),
                hash: short_hash([&data.metadata.uid, key, value].map(str::as_bytes)),
                is_assumed: data.assumed.is_some(),
                salt: data.metadata.uid.clone(),
            });
        }
    }
    Ok(values)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::resource::Meta;
    use crate::upload::Data;

    #[test]
    fn a_list_item_is_sent_under_its_name_and_hashed_with_the_uid_of_its_secret() {
        let input = crate::kind("AccessIdentityProvider").unwrap().inputs[0];
        let input: &Input =
            Box::leak(Box::new(Input { field: "vars[].from", wire: Some("/vars/{name}/value"), ..input }));
        let spec = json!({"vars": [{"name": "A"}, {"name": "B", "from": {"name": "app", "key": "b"}}]});
        let resource = Resource { spec, ..Resource::default() };
        let [one, other] = ["1", "2"].map(|uid| {
            let entries = [("b".to_owned(), b"hunter2"[..].into())].into();
            let data =
                Data { metadata: Meta { uid: uid.to_owned(), ..Meta::default() }, entries, assumed: None };
            values([input].into_iter(), &resource, &[((input.source, "app".to_owned()), data.into())].into())
                .unwrap()
                .remove(0)
        });
        assert_eq!((&*one.wire, &*one.value), ("/vars/B/value", "hunter2"));
        assert_ne!(one.hash, other.hash);
    }
}
