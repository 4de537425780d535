//! The validator of a request to one phase of a zone, and its check of expressions.

use std::collections::BTreeSet;

use serde_json::Value;

use super::phase::Phase;
use super::{error, expression};
use crate::cloudflare::envelope::NO_CODE;
use crate::cloudflare::plan::Plan;
use crate::cloudflare::products::shape;

/// Cloudflare API docs: characters of an expression.
const EXPRESSION_MAX: usize = 4096;

pub(super) type Validator<'a> = shape::Validator<Target<'a>>;

pub(super) struct Target<'a> {
    pub(super) phase: Phase,
    /// The kind of the account's list of this name.
    pub(super) list_kind: &'a dyn Fn(&str) -> Option<&'static str>,
    /// The lists that the validated expressions use.
    pub(super) lists: BTreeSet<String>,
}

impl Validator<'_> {
    pub(super) fn redirect_list(&mut self, pointer: &str, name: &Value) {
        let Some(text) = name.as_str() else { return };
        if (self.target.list_kind)(text) != Some("redirect") {
            self.problems.invalid(
                error::REDIRECT,
                pointer,
                name,
                "the account has no such list of redirects",
            );
        }
        self.target.lists.insert(text.to_owned());
    }

    pub(super) fn expression(&mut self, pointer: &str, value: &Value) {
        let mut refuse = |code, reason: &str| self.problems.invalid(code, pointer, value, reason);
        let text = match value {
            Value::Null => "",
            Value::String(text) => text,
            _ => return refuse(NO_CODE, "it must be a string"),
        };
        if text.trim().is_empty() {
            return refuse(error::BLANK_EXPRESSION, "the expression cannot be blank");
        }
        if text.chars().count() > EXPRESSION_MAX {
            return refuse(error::BAD_EXPRESSION, &format!("it is longer than {EXPRESSION_MAX} characters"));
        }
        let uses = match expression::scan(text) {
            Ok(uses) => uses,
            Err(why) => {
                return refuse(error::BAD_EXPRESSION, &format!("could not parse filter expression: {why}"));
            }
        };
        for name in uses.lists {
            let is_usable = |kind| kind != "redirect" || self.target.phase == Phase::BulkRedirect;
            if !(self.target.list_kind)(name).is_some_and(is_usable) {
                refuse(error::BAD_EXPRESSION, &format!("the list {name} is unknown"));
            }
            self.target.lists.insert(name.to_owned());
        }
        if uses.has_regex && self.plan < Plan::Business {
            let message = "not entitled to use regular expressions, which need a Business or Enterprise plan";
            self.problems.plain(error::NOT_ENTITLED, pointer, message);
        }
    }
}
