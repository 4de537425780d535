//! Translates the URL pattern of a Page Rule, and a forwarding URL that refers to it, into the Rules language.
//!
//! The host and the path are matched separately, because a pattern without a port matches every port. Only `wildcard`
//! and `wildcard_replace` are used, which every plan has, and which ignore case as Page Rules do.

use serde_json::{Value, json};

const HOST: &str = "http.host";
const PATH: &str = "http.request.uri.path";
const PATH_AND_QUERY: &str = "http.request.uri";

/// A pattern of the form `[SCHEME://]HOST[:PORT][/PATH[?QUERY]]`.
#[derive(Debug)]
pub struct Pattern {
    /// Whether it matches only HTTPS or only HTTP.
    is_https: Option<bool>,
    has_scheme_wildcard: bool,
    host: String,
    port: Option<u16>,
    path: String,
    /// Whether the last wildcard of the host also stands for the path.
    is_open: bool,
}

impl Pattern {
    /// Returns `None` if it is not known which URLs the text matches, as for alternatives that `|` separates.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let (scheme, rest) =
            text.split_once("://").filter(|(scheme, _)| !scheme.contains('/')).unwrap_or(("", text));
        let is_https = match scheme.to_ascii_lowercase().as_str() {
            "" | "*" | "http*" => None,
            "http" => Some(false),
            "https" => Some(true),
            _ => return None,
        };
        let (authority, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
        let (host, port) = match authority.split_once(':') {
            Some((host, port)) => (host, Some(port.parse().ok()?)),
            None => (authority, None),
        };
        let is_open = path.is_empty() && authority.ends_with('*');
        let path = match path {
            "" if is_open => "/*",
            "" => "/",
            path => path,
        };
        let (host, path, has_scheme_wildcard) = (host.to_owned(), path.to_owned(), scheme.contains('*'));
        (!host.is_empty() && !host.contains('?') && !text.contains('|')).then_some(Self {
            is_https,
            has_scheme_wildcard,
            host,
            port,
            path,
            is_open,
        })
    }

    /// The query string counts only if the pattern has one, or ends in a wildcard.
    fn path_field(&self) -> &'static str {
        if self.path.contains('?') || self.path.ends_with('*') { PATH_AND_QUERY } else { PATH }
    }

    /// Returns the expression that matches the same requests.
    pub(super) fn expression(&self) -> String {
        let mut terms = vec![format!("{HOST} wildcard {}", wildcard(&self.host))];
        terms.extend(self.is_https.map(|is_https| if is_https { "ssl" } else { "not ssl" }.to_owned()));
        terms.extend(self.port.map(|port| format!("cf.edge.server_port eq {port}")));
        if self.path != "/*" {
            terms.push(format!("{} wildcard {}", self.path_field(), wildcard(&self.path)));
        }
        terms.join(" and ")
    }

    /// Returns false only if no request can match both patterns.
    pub(super) fn may_overlap(&self, other: &Self) -> bool {
        let agree = |a: &mut dyn Iterator<Item = char>, b: &mut dyn Iterator<Item = char>| {
            a.zip(b).take_while(|(a, b)| *a != '*' && *b != '*').all(|(a, b)| a.eq_ignore_ascii_case(&b))
        };
        self.is_https.zip(other.is_https).is_none_or(|(a, b)| a == b)
            && self.port.zip(other.port).is_none_or(|(a, b)| a == b)
            && agree(&mut self.host.chars(), &mut other.host.chars())
            && agree(&mut self.host.chars().rev(), &mut other.host.chars().rev())
            && agree(&mut self.path.chars(), &mut other.path.chars())
    }

    /// Returns the `targetURL` for a forwarding URL, in which `$1` is the text of the first wildcard and `\$` is `$`.
    pub(super) fn target(&self, url: &str) -> Result<Value, String> {
        let (mut parts, mut characters) = (Vec::new(), url.chars().peekable());
        let mut literal = String::new();
        while let Some(character) = characters.next() {
            match (character, characters.peek()) {
                ('\\', Some('$')) => literal.extend(characters.next()),
                ('$', Some('{')) => {
                    return Err("its forwarding URL has ${, whose meaning is not known".to_owned());
                }
                ('$', Some(digit @ '0'..='9')) => {
                    parts.push((std::mem::take(&mut literal), self.is_in_host(*digit)?));
                    characters.next();
                }
                _ => literal.push(character),
            }
        }
        let uses = |is_in_host: bool| parts.iter().any(|it| it.1 == is_in_host);
        // An expression may call `wildcard_replace` only once. In the full URI, further wildcards take the scheme and
        // the port.
        let (field, pattern, [in_host, in_path]) = match (uses(true), uses(false)) {
            (false, false) => return Ok(json!({ "value": literal })),
            (true, false) => (HOST, self.host.clone(), [1, 0]),
            (false, true) => (self.path_field(), self.path.clone(), [0, 1]),
            _ if self.path_field() == PATH || self.host.ends_with('*') => {
                return Err("no single field of a request has the text of both of its wildcards".to_owned());
            }
            _ => ("http.request.full_uri", format!("*://{}*{}", self.host, self.path), [2, 4]),
        };
        let reference = |(before, is_in_host): &(String, bool)| {
            format!("{}${{{}}}", before.replace('$', "$$"), if *is_in_host { in_host } else { in_path })
        };
        let replacement = parts.iter().map(reference).collect::<String>() + &literal.replace('$', "$$");
        let (pattern, replacement) = (wildcard(&pattern), quoted(&replacement));
        Ok(json!({ "expression": format!("wildcard_replace({field}, {pattern}, {replacement})") }))
    }

    /// Whether a reference means the wildcard of the host, instead of that of the path.
    fn is_in_host(&self, digit: char) -> Result<bool, String> {
        let [host, path] = [&self.host, &self.path].map(|it| it.matches('*').count());
        let number = digit.to_digit(10).unwrap_or_default() as usize;
        let at = number.checked_sub(1 + usize::from(self.has_scheme_wildcard));
        match at.filter(|at| *at < host + path && !self.is_open) {
            None => Err(format!("${digit} is not a wildcard within its host or its path")),
            Some(at) if (if at < host { host } else { path }) > 1 => {
                Err(format!("${digit} is ambiguous, because its wildcards can divide a URL in several ways"))
            }
            Some(at) => Ok(at < host),
        }
    }
}

/// A wildcard pattern has its own escapes within those of the string, and must not contain `**`.
fn wildcard(pattern: &str) -> String {
    let mut characters = Vec::from_iter(pattern.chars());
    characters.dedup_by(|a, b| *a == '*' && *b == '*');
    quoted(&String::from_iter(characters).replace('\\', r"\\"))
}

fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', r"\\").replace('"', "\\\""))
}
