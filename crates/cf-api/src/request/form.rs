//! The files and secret values of a `multipart/form-data` request, or the secret values of a JSON one, and their encoding.

use std::fmt;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;

use serde_json::Value;

use crate::limits::FORM_SECRET_ERASED_MIN;
use crate::sanitize::{ERASED, without_keys_of};

/// The name of the part that holds the request's JSON body.
const JSON_PART: &str = "metadata";

/// One file of a [`Form`].
#[derive(Clone, PartialEq, Eq)]
pub struct File {
    /// The name of the part, which is also its file name.
    pub name: String,
    /// The media type.
    pub content_type: &'static str,
    /// The content.
    pub bytes: Arc<[u8]>,
}

/// The parts that a request sends in addition to its JSON body.
#[derive(Clone, PartialEq, Eq)]
pub struct Form {
    /// The files.
    pub files: Vec<File>,
    secrets: Vec<(String, String)>,
    is_multipart: bool,
}

impl Form {
    /// Creates a form. Each secret is a JSON pointer into the body, and the value to put there when it is sent.
    pub fn new(files: Vec<File>, mut secrets: Vec<(String, String)>) -> Self {
        // Erasing a secret that is part of another one first would leave the rest of the longer one readable.
        secrets.sort_by_key(|(_, value)| std::cmp::Reverse(value.len()));
        Self { files, secrets, is_multipart: true }
    }

    /// Like [`Self::new`], for a request that sends only its JSON body.
    pub fn json(secrets: Vec<(String, String)>) -> Self {
        Self { is_multipart: false, ..Self::new(Vec::new(), secrets) }
    }

    /// Returns the `Content-Type` header and the bytes to send, or `None` if `body` has no place for a secret.
    pub fn encode(&self, body: &Value) -> Option<(String, Vec<u8>)> {
        let mut body = body.clone();
        for (pointer, value) in &self.secrets {
            *body.pointer_mut(pointer)? = Value::from(value.as_str());
        }
        let json = serde_json::to_vec(&body).ok()?;
        if !self.is_multipart {
            return Some(("application/json".to_owned(), json));
        }
        let boundary = self.boundary(&json);
        let mut encoded = Vec::new();
        let mut part = |disposition: String, content_type: &str, bytes: &[u8]| {
            let head = format!(
                "--{boundary}\r\nContent-Disposition: form-data; {disposition}\r\nContent-Type: {content_type}\r\n\r\n"
            );
            encoded.extend([head.as_bytes(), bytes, b"\r\n"].concat());
        };
        part(format!("name=\"{JSON_PART}\""), "application/json", &json);
        for file in &self.files {
            // The escapes that HTML specifies for names in a form.
            let name = file.name.replace('"', "%22").replace('\r', "%0D").replace('\n', "%0A");
            part(format!("name=\"{name}\"; filename=\"{name}\""), file.content_type, &file.bytes);
        }
        encoded.extend(format!("--{boundary}--\r\n").as_bytes());
        Some((format!("multipart/form-data; boundary={boundary}"), encoded))
    }

    /// Returns a boundary that no part contains. It is derived from the files, so that simulations are repeatable.
    fn boundary(&self, json: &[u8]) -> String {
        let contents = || self.files.iter().map(|file| &*file.bytes);
        let mut hasher = DefaultHasher::new();
        loop {
            contents().for_each(|bytes| bytes.hash(&mut hasher));
            hasher.write_u8(0);
            let boundary = format!("kflare-{:016x}", hasher.finish());
            let contains = |bytes: &[u8]| bytes.windows(boundary.len()).any(|it| it == boundary.as_bytes());
            if !contents().chain([json]).any(contains) {
                return boundary;
            }
        }
    }

    /// Returns an error response without the form's secret values. A Worker that fails at startup can print them. A
    /// body that is not JSON is dropped, because it could quote them in any encoding.
    pub fn erased_from(&self, body: &[u8]) -> Vec<u8> {
        if self.secrets.is_empty() {
            return body.to_vec();
        }
        let Ok(mut json) = serde_json::from_slice(body) else { return Vec::new() };
        self.erase(&mut json);
        json.to_string().into_bytes()
    }

    fn erase(&self, json: &mut Value) {
        match json {
            Value::String(text) => {
                let values = self.secrets.iter().map(|(_, value)| value.trim());
                for value in values.filter(|value| value.len() >= FORM_SECRET_ERASED_MIN) {
                    let escaped = Value::from(value).to_string();
                    *text = text.replace(value, ERASED).replace(escaped.trim_matches('"'), ERASED);
                    *text = without_keys_of(value, text);
                }
            }
            Value::Array(items) => items.iter_mut().for_each(|item| self.erase(item)),
            Value::Object(members) => members.values_mut().for_each(|member| self.erase(member)),
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }
}

impl fmt::Display for File {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ({}, {} bytes)", self.name.escape_default(), self.content_type, self.bytes.len())
    }
}

impl fmt::Debug for Form {
    /// Describes the files, and omits their content and the secrets.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.files.iter().map(File::to_string)).finish()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn form() -> Form {
        let file = File { name: "a\".js".to_owned(), content_type: "text/plain", bytes: b"code"[..].into() };
        Form::new(vec![file], vec![("/text".to_owned(), "hunter\"2\n".to_owned())])
    }

    #[test]
    fn a_secret_is_only_in_the_encoded_form() {
        let (content_type, bytes) = form().encode(&json!({ "text": "(hidden)" })).unwrap();
        let boundary = content_type.strip_prefix("multipart/form-data; boundary=").unwrap();
        let expected = "--B\r\nContent-Disposition: form-data; name=\"metadata\"\r\n\
            Content-Type: application/json\r\n\r\n{\"text\":\"hunter\\\"2\\n\"}\r\n\
            --B\r\nContent-Disposition: form-data; name=\"a%22.js\"; filename=\"a%22.js\"\r\n\
            Content-Type: text/plain\r\n\r\ncode\r\n--B--\r\n";
        assert_eq!(String::from_utf8(bytes).unwrap().replace(boundary, "B"), expected);
        assert!(!format!("{:?}", form()).contains("hunter"));
    }

    #[test]
    fn an_error_that_quotes_a_secret_loses_it() {
        let body =
            json!({ "errors": [{ "code": 10021, "message": "bad key hunter\"2, or \"hunter\\\"2\"" }] });
        let erased: Value = serde_json::from_slice(&form().erased_from(body.to_string().as_bytes())).unwrap();
        assert_eq!(
            erased["errors"][0],
            json!({ "code": 10021, "message": "bad key (hidden), or \"(hidden)\"" })
        );
        assert_eq!(form().erased_from(b"<p>hunter&quot;2</p>"), b"");
    }
}
