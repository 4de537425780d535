//! Loads and matches the known differences between the real Cloudflare API and its published schemas.
//!
//! Each entry in `schemas/exceptions.yaml` allows a schema violation and gives a reason and a source.

use std::sync::LazyLock;

use serde::Deserialize;

use super::violation::{SchemaViolation, Side, ViolationKind};

/// One difference between the facts and what the API really does.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Exception {
    /// Operations; `*` stands for anything.
    operation: String,
    /// Which half.
    side: Half,
    /// Pointers; `*` stands for one step.
    at: Vec<String>,
    /// The type of the object that has the field, where others must not have it.
    #[serde(default)]
    of: Option<String>,
    /// What is found.
    flaw: ViolationKind,
    /// The value alone that is right, where others would be wrong.
    #[serde(default)]
    got: Option<String>,
    /// Why it is right.
    #[serde(rename = "why")]
    _why: String,
    /// Who says so.
    #[serde(rename = "source")]
    _source: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Half {
    Request,
    Answer,
}

/// The committed list.
pub(super) static EXCEPTIONS: LazyLock<Vec<Exception>> = LazyLock::new(|| {
    serde_saphyr::from_str(include_str!("../../../schemas/exceptions.yaml"))
        .unwrap_or_else(|error| panic!("crates/sandbox/schemas/exceptions.yaml cannot be used: {error}"))
});

impl Exception {
    pub(super) fn excuses(&self, violation: &SchemaViolation) -> bool {
        let side = match violation.side {
            Side::Request => Half::Request,
            Side::Answer(_) => Half::Answer,
        };
        self.side == side
            && self.flaw == violation.flaw
            && self.of.as_ref().is_none_or(|of| violation.of.as_ref() == Some(of))
            && self.got.as_ref().is_none_or(|got| *got == violation.got)
            && is_like(&self.operation, &violation.operation)
            && self.at.iter().any(|at| is_at(at, &violation.pointer))
    }
}

fn is_at(pattern: &str, pointer: &str) -> bool {
    let (mut wanted, mut steps) = (pattern.split('/'), pointer.split('/'));
    loop {
        match (wanted.next(), steps.next()) {
            (None, None) => return true,
            (Some(wanted), Some(step)) if wanted == "*" || wanted == step => {}
            _ => return false,
        }
    }
}

/// `*` stands for any text.
fn is_like(pattern: &str, text: &str) -> bool {
    match pattern.split_once('*') {
        None => pattern == text,
        Some((before, "")) => text.starts_with(before),
        Some((before, after)) => text.strip_prefix(before).is_some_and(|rest| {
            (0..=rest.len()).any(|at| rest.get(at..).is_some_and(|rest| is_like(after, rest)))
        }),
    }
}
