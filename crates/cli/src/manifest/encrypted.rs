//! Recognises the values that a manifest does not show: those that SOPS has encrypted, and the Secrets that another
//! controller will create. Such a value is unknown. It is neither invalid, nor what the cluster gets.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use kinds::json::{as_items, as_text};
use serde_json::{Value, json};

/// The start of each value that SOPS encrypts.
const START: &str = "ENC[AES256_GCM,data:";

/// The top-level field in which SOPS keeps its keys and checksum.
const METADATA: &str = "sops";

/// Stands for an encrypted value in messages.
pub(crate) const MASK: &str = "(encrypted)";

/// Whether a text has an encrypted value. It may be a whole file that a generator of kustomize has embedded.
pub(crate) fn has_ciphertext(text: &str) -> bool {
    text.split(START).skip(1).any(|rest| {
        rest.split_once(']').is_some_and(|(value, _)| value.contains(",iv:") && value.contains(",tag:"))
    })
}

/// Removes what SOPS has added to a document, as decrypting would. SOPS adds it to every document of a file, also to
/// those in which it encrypts nothing.
pub(super) fn remove_metadata(document: &mut Value) {
    if !has_ciphertext(as_text(&document[METADATA]["mac"])) {
        return;
    }
    let Some(fields) = document.as_object_mut() else { return };
    fields.remove(METADATA);
    // SOPS stores a file that it takes for binary as one value, so even its keys are unknown.
    if fields.len() == 1
        && let Some(whole @ Value::String(_)) = fields.get("data").cloned()
    {
        *document = json!({ "apiVersion": whole, "kind": whole, "metadata": { "name": whole } });
    }
}

/// Whether SOPS has stored a whole file as one value.
pub(super) fn is_one_value(text: &str) -> bool {
    has_ciphertext(text) && serde_json::from_str::<Value>(text).is_ok_and(|file| file["data"].is_string())
}

/// Whether any value of an object is encrypted.
pub(crate) fn is_encrypted(object: &Value) -> bool {
    let is_encoded_ciphertext = |value: &Value| {
        STANDARD.decode(as_text(value)).is_ok_and(|bytes| has_ciphertext(&String::from_utf8_lossy(&bytes)))
    };
    let encoded = if object["kind"] == "Secret" { &object["data"] } else { &object["binaryData"] };
    has_encrypted_text(object)
        || encoded.as_object().is_some_and(|all| all.values().any(is_encoded_ciphertext))
}

fn has_encrypted_text(value: &Value) -> bool {
    match value {
        Value::String(text) => has_ciphertext(text),
        Value::Array(items) => items.iter().any(has_encrypted_text),
        Value::Object(fields) => fields.values().any(has_encrypted_text),
        Value::Null | Value::Bool(_) | Value::Number(_) => false,
    }
}

/// Whether even the kind is encrypted, which SOPS does unless it is told which fields to encrypt.
pub(crate) fn hides_kind(object: &Value) -> bool {
    has_encrypted_text(&object["kind"]) || has_encrypted_text(&object["apiVersion"])
}

/// Whether the kind, the namespace or the name is encrypted.
pub(crate) fn hides_identity(object: &Value) -> bool {
    let metadata = &object["metadata"];
    hides_kind(object) || has_encrypted_text(&metadata["name"]) || has_encrypted_text(&metadata["namespace"])
}

/// Whether an object has fields that only a Secret has. SOPS leaves the names of fields readable.
pub(super) fn has_fields_of_secret(object: &Value) -> bool {
    object["stringData"].is_object() || object["data"].is_object() && object["type"].is_string()
}

/// Replaces each encrypted value with [`MASK`].
pub(crate) fn mask(value: &mut Value) {
    match value {
        Value::String(text) if has_ciphertext(text) => MASK.clone_into(text),
        Value::Array(items) => items.iter_mut().for_each(mask),
        Value::Object(fields) => fields.values_mut().for_each(mask),
        _ => {}
    }
}

/// Returns the names of the Secrets that an object defines without showing their values.
pub(crate) fn unknown_secrets(object: &Value) -> Vec<&str> {
    let (own, spec) = (as_text(&object["metadata"]["name"]), &object["spec"]);
    let group = as_text(&object["apiVersion"]).split('/').next().unwrap_or_default();
    match (group, as_text(&object["kind"])) {
        ("v1", "Secret") if is_encrypted(object) => vec![own],
        ("bitnami.com", "SealedSecret") | ("onepassword.com", "OnePasswordItem") => vec![own],
        ("external-secrets.io", "ExternalSecret") => vec![spec["target"]["name"].as_str().unwrap_or(own)],
        ("secrets.hashicorp.com", "VaultStaticSecret") => vec![as_text(&spec["destination"]["name"])],
        ("isindir.github.com", "SopsSecret") => {
            as_items(&spec["secretTemplates"]).iter().map(|template| as_text(&template["name"])).collect()
        }
        _ => Vec::new(),
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::*;

    pub(crate) const CIPHERTEXT: &str = "ENC[AES256_GCM,data:c2VjcmV0/w==,iv:aW5pdGlhbA==,tag:dGFn,type:str]";

    /// Encrypts all values at and below these pointers, as SOPS does.
    pub(crate) fn encrypted(mut object: Value, pointers: &[&str]) -> Value {
        fn encrypt(value: &mut Value) {
            match value {
                Value::Array(items) => items.iter_mut().for_each(encrypt),
                Value::Object(fields) => fields.values_mut().for_each(encrypt),
                _ => *value = json!(CIPHERTEXT),
            }
        }
        for pointer in pointers {
            encrypt(object.pointer_mut(pointer).unwrap());
        }
        object[METADATA] = json!({ "mac": CIPHERTEXT, "version": "3.9.1" });
        object
    }

    #[test]
    fn only_a_whole_value_of_sops_is_ciphertext() {
        assert!(has_ciphertext(&format!("password: {CIPHERTEXT}\n")));
        for text in
            ["ENC[", START, "ENC[AES256_GCM,data:…]", "if (text.startsWith('ENC[AES256_GCM,data:')) a[0]"]
        {
            assert!(!has_ciphertext(text), "{text}");
        }
        let mut own = json!({ "kind": "Zone", "sops": { "mac": "plain" } });
        remove_metadata(&mut own);
        assert!(own[METADATA].is_object() && !is_encrypted(&own));
    }
}
