//! Writes the lines of a table. A TOML serialiser would not keep the layout and comments that make a table readable.

use serde_json::Value;

use super::UNDECIDED;

/// The width of the repository's text files.
const WIDTH: usize = 120;

/// TOML text under construction.
#[derive(Default)]
pub(super) struct Toml(pub(super) String);

impl Toml {
    pub(super) fn line(&mut self, line: &str) {
        self.0.push_str(line);
        self.0.push('\n');
    }

    /// Starts a section, given with its brackets.
    pub(super) fn section(&mut self, header: &str) {
        self.line(&format!("\n{header}"));
    }

    pub(super) fn set(&mut self, key: &str, value: impl Into<Value>) {
        self.line(&format!("{key} = {}", inline(&value.into())));
    }

    /// Sets a value that the document does not give.
    pub(super) fn guess(&mut self, key: &str, value: impl Into<Value>) {
        self.line(&format!("{key} = {} # {UNDECIDED}: a guess", inline(&value.into())));
    }

    /// Adds a comment that asks for a decision.
    pub(super) fn undecided(&mut self, text: &str) {
        for line in wrapped(&format!("{UNDECIDED}: {text}"), WIDTH - "# ".len()) {
            self.line(&format!("# {line}"));
        }
    }

    /// Sets a text, on several lines if it is long.
    pub(super) fn prose(&mut self, key: &str, text: &str) {
        let lines = wrapped(text, WIDTH);
        let text = lines.join(" ");
        if key.len() + text.len() + " = \"\"".len() <= WIDTH {
            return self.set(key, text);
        }
        let escaped = lines.join("\n").replace('\\', "\\\\").replace("\"\"\"", "\"\"\\\"");
        self.line(&format!("{key} = \"\"\"\n{escaped}\n\"\"\""));
    }
}

fn wrapped(text: &str, width: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split(|c: char| c.is_whitespace() || c.is_control()).filter(|word| !word.is_empty()) {
        match lines.last_mut() {
            Some(line) if line.len() + word.len() < width => line.extend([" ", word]),
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

/// A value on one line. TOML has no null, so nulls are left out.
fn inline(value: &Value) -> String {
    match value {
        Value::Array(items) => {
            let items: Vec<String> = items.iter().filter(|item| !item.is_null()).map(inline).collect();
            format!("[{}]", items.join(", "))
        }
        Value::Object(members) if members.is_empty() => "{}".to_owned(),
        Value::Object(members) => {
            let members = members.iter().filter(|(_, value)| !value.is_null());
            let members: Vec<String> =
                members.map(|(name, value)| format!("{} = {}", key(name), inline(value))).collect();
            format!("{{ {} }}", members.join(", "))
        }
        Value::String(text)
            if text.contains(['\\', '"']) && !text.contains(|c: char| c == '\'' || c.is_control()) =>
        {
            format!("'{text}'")
        }
        // TOML's basic strings have JSON's escapes.
        scalar => scalar.to_string(),
    }
}

fn key(name: &str) -> String {
    let is_bare = !name.is_empty() && name.chars().all(|c| c.is_ascii_alphanumeric() || "_-".contains(c));
    if is_bare { name.to_owned() } else { Value::from(name).to_string() }
}
