//! Names Cloudflare objects for people.

use kinds::Kind;
use serde_json::Value;

use crate::output::terminal;

/// The maximum length of a name. It fits a hostname with the start of a TXT record.
const CHARACTERS_SHOWN: usize = 120;

/// Names a Cloudflare object.
pub(crate) fn of_object(kind: &Kind, wire: &Value) -> String {
    let title = kind.title(wire);
    cut(if title.is_empty() { kind.id_of(wire).unwrap_or_default() } else { &title })
}

/// Shortens a name.
pub(crate) fn cut(name: &str) -> String {
    terminal::cut(name, CHARACTERS_SHOWN).into_owned()
}
