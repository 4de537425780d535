//! A Cloudflare API request as plain data. The engines build, print and compare requests, and the `operator`
//! crate sends them.
//!
//! A request has no host or credentials. Those are added when it is sent.

mod form;

pub use self::form::{File, Form};
use crate::limits::PATH_ARG_MAX;
use crate::sanitize;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde::Serialize;
use serde_json::Value;
use std::fmt::{self, Write as _};

/// The methods that Cloudflare's API uses.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "UPPERCASE")]
pub enum Method {
    /// Reads an object or a list.
    Get,
    /// Creates an object, or runs an action.
    Post,
    /// Replaces a whole object.
    Put,
    /// Updates an object. Most products merge the given fields.
    Patch,
    /// Deletes an object.
    Delete,
}

/// One API request. The path is relative to the API's base URL (`…/client/v4`).
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Request {
    /// The HTTP method.
    pub method: Method,
    /// The path template, such as `/zones/{zone_id}/dns_records`. It contains no IDs, so it can be used as a metric
    /// label.
    pub route: &'static str,
    /// The path with its arguments filled in and percent-encoded.
    pub path: String,
    /// Query parameters in the order they are sent, not encoded.
    pub query: Vec<(String, String)>,
    /// Headers that are specific to the request, such as a bucket's jurisdiction.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub headers: Vec<(&'static str, String)>,
    /// The JSON body.
    pub body: Option<Value>,
    /// JSON text to send if there is no `body`. A large body takes a tenth of the memory in this form.
    #[serde(skip)]
    pub encoded: Option<Box<str>>,
    /// Set for a multipart request, in which the JSON body is the first part, and for a JSON body with secrets.
    #[serde(skip)]
    pub form: Option<Form>,
    /// A JSON pointer to a body field that is set to a random secret when the request is sent. The secret is never
    /// stored.
    pub generated: Option<&'static str>,
    /// The only fields of a large result that the caller needs, at any depth. The others are not parsed.
    #[serde(skip)]
    pub needed: Option<&'static [&'static str]>,
    /// Whether it changes nothing although it is no GET, such as a `SELECT`.
    #[serde(skip)]
    pub is_read: bool,
}

/// The reason a request path cannot be built. The message omits the arguments, because they are untrusted input.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PathError {
    /// An argument is empty, typically because the ID is not known yet.
    #[error("{name} of {route} is empty")]
    Empty {
        /// The template.
        route: &'static str,
        /// The placeholder.
        name: &'static str,
    },
    /// An argument is not a valid ID or name: it has control characters or surrounding white space, is `.` or `..`, is
    /// too long, or has a character that is not allowed in an `…_id`.
    #[error("{name} of {route} is malformed")]
    Malformed {
        /// The template.
        route: &'static str,
        /// The placeholder.
        name: &'static str,
    },
    /// The number of arguments differs from the number of placeholders.
    #[error("{route} needs {wanted} arguments, not {got}")]
    Count {
        /// The template.
        route: &'static str,
        /// The number of placeholders in the template.
        wanted: usize,
        /// The number of arguments given.
        got: usize,
    },
}

/// Fills in a path template. Each `{name}` segment is replaced by the next argument, percent-encoded as one segment.
///
/// # Errors
/// [`PathError`] if an argument is empty or malformed, or if the number of arguments is wrong.
pub fn path(template: &'static str, args: &[&str]) -> Result<String, PathError> {
    let wanted = template.split('/').filter(|segment| placeholder(segment).is_some()).count();
    if wanted != args.len() {
        return Err(PathError::Count { route: template, wanted, got: args.len() });
    }
    let mut filled = String::new();
    let mut args = args.iter();
    for segment in template.split('/').skip(1) {
        filled.push('/');
        match (placeholder(segment), args.as_slice().first()) {
            (Some(name), Some(arg)) => {
                check(template, name, arg)?;
                encode(arg, &mut filled);
                args.next();
            }
            _ => filled.push_str(segment),
        }
    }
    Ok(filled)
}

fn placeholder(segment: &'static str) -> Option<&'static str> {
    segment.strip_prefix('{')?.strip_suffix('}')
}

/// Checks that `arg` is a valid ID or name.
///
/// # Errors
/// [`PathError::Empty`] and [`PathError::Malformed`].
pub(crate) fn check(route: &'static str, name: &'static str, arg: &str) -> Result<(), PathError> {
    if arg.trim().is_empty() {
        return Err(PathError::Empty { route, name });
    }
    // IDs are 32 hex digits, UUIDs or short words, and Cloudflare validates the exact format. A placeholder for an ID
    // that does not exist yet also uses only characters that need no encoding.
    let is_id = name.ends_with("_id");
    let fits = |c: char| {
        if is_id { c.is_ascii_alphanumeric() || "-_.~".contains(c) } else { !sanitize::is_hidden(c) }
    };
    // URL libraries resolve dot segments even when they are encoded, which would address another object.
    let dots = arg == "." || arg == "..";
    if dots || arg.len() > PATH_ARG_MAX || arg.trim() != arg || !arg.chars().all(fits) {
        return Err(PathError::Malformed { route, name });
    }
    Ok(())
}

/// Percent-encodes everything but RFC 3986's unreserved characters.
fn encode(raw: &str, into: &mut String) {
    const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');
    into.extend(utf8_percent_encode(raw, RESERVED));
}

impl Method {
    /// The method name as sent in HTTP.
    pub fn as_str(&self) -> &'static str {
        match self {
            Method::Get => "GET",
            Method::Post => "POST",
            Method::Put => "PUT",
            Method::Patch => "PATCH",
            Method::Delete => "DELETE",
        }
    }
}

impl fmt::Display for Method {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

impl From<Method> for http::Method {
    fn from(method: Method) -> http::Method {
        match method {
            Method::Get => http::Method::GET,
            Method::Post => http::Method::POST,
            Method::Put => http::Method::PUT,
            Method::Patch => http::Method::PATCH,
            Method::Delete => http::Method::DELETE,
        }
    }
}

impl Request {
    /// Creates a request without a query or body.
    ///
    /// # Errors
    /// [`PathError`] if an argument is empty or malformed.
    pub fn new(method: Method, template: &'static str, args: &[&str]) -> Result<Self, PathError> {
        Ok(Request {
            method,
            route: template,
            path: path(template, args)?,
            query: Vec::new(),
            headers: Vec::new(),
            body: None,
            form: None,
            generated: None,
            encoded: None,
            needed: None,
            is_read: false,
        })
    }

    /// Appends a query parameter. Pass the name and value unencoded.
    #[must_use]
    pub fn query(mut self, name: impl Into<String>, value: impl Into<String>) -> Self {
        self.query.push((name.into(), value.into()));
        self
    }

    /// Sets a query parameter. If it already exists, its value is replaced in place.
    #[must_use]
    pub fn set_query(mut self, name: &str, value: impl Into<String>) -> Self {
        let value = value.into();
        match self.query.iter_mut().find(|(known, _)| known == name) {
            Some(pair) => pair.1 = value,
            None => self.query.push((name.to_owned(), value)),
        }
        self
    }

    /// Appends a header.
    #[must_use]
    pub fn header(mut self, name: &'static str, value: impl Into<String>) -> Self {
        self.headers.push((name, value.into()));
        self
    }

    /// Adds files or secret values to the request.
    #[must_use]
    pub fn form(mut self, form: Form) -> Self {
        self.form = Some(form);
        self
    }

    /// Sets the JSON body.
    #[must_use]
    pub fn body(mut self, body: Value) -> Self {
        self.body = Some(body);
        self
    }

    /// Sets the JSON pointer of the body field that receives a random secret when the request is sent.
    #[must_use]
    pub fn generated(mut self, pointer: Option<&'static str>) -> Self {
        self.generated = pointer;
        self
    }

    /// Returns true if the request may change something in Cloudflare.
    pub fn is_write(&self) -> bool {
        self.method != Method::Get && !self.is_read
    }

    /// Returns the encoded path and query, relative to the base URL.
    pub fn uri(&self) -> String {
        let mut uri = self.path.clone();
        for (at, (name, value)) in self.query.iter().enumerate() {
            uri.push(if at == 0 { '?' } else { '&' });
            encode(name, &mut uri);
            uri.push('=');
            encode(value, &mut uri);
        }
        uri
    }
}

/// Formats the request as one line for plans and golden files: `PATCH /zones/…/dns_records/… {"ttl":300}`. Characters
/// that could control a terminal are written as JSON escapes.
impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.method, self.uri())?;
        for (name, value) in &self.headers {
            write!(f, " [{name}: {}]", value.escape_default())?;
        }
        for file in self.form.iter().flat_map(|form| &form.files) {
            write!(f, " [{file}]")?;
        }
        let Some(body) = &self.body else { return Ok(()) };
        f.write_char(' ')?;
        let mut units = [0; 2];
        for c in body.to_string().chars() {
            if sanitize::is_hidden(c) {
                for unit in c.encode_utf16(&mut units) {
                    write!(f, "\\u{unit:04x}")?;
                }
            } else {
                f.write_char(c)?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests;
