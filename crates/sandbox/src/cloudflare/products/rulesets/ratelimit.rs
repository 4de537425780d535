//! Validates the `ratelimit` member of a rate limiting rule, and what each plan allows in it.

use serde_json::Value;

use super::validator::Validator;
use super::{error, expression};
use crate::cloudflare::envelope::NO_CODE;
use crate::cloudflare::plan::Plan;
use crate::cloudflare::products::shape::Shape::{Expression, Integer, List, NonEmptyText, Object, Where};
use crate::cloudflare::products::shape::{Shape, count_of, ensure, flag, items, optional, required};

/// The seconds over which requests can be counted.
const PERIODS: [u64; 20] =
    [10, 15, 20, 30, 40, 45, 60, 90, 120, 180, 240, 300, 480, 600, 900, 1200, 1800, 2400, 3600, 65535];
/// A mitigation lasts 0 seconds, one of the periods, or a day.
const TIMEOUT_MAX: u64 = 86_400;
/// The only period and mitigation timeout of the Free plan.
const FREE_SECONDS: u64 = 10;
/// Requests are always counted per data center.
const DATA_CENTER: &str = "cf.colo.id";
/// The beginnings of the characteristics that only an Enterprise zone can use.
const ADVANCED: [&str; 7] =
    ["http.", "ip.src.", "ip.geoip.", "cf.bot_management.", "lookup_json_", "raw.http.", "substring("];
/// The fields that a Free zone was seen to refuse in the rule's expression, with the plan that is documented for each.
const PAID_FIELDS: [(&str, Plan); 3] =
    [("http.request.uri.query", Plan::Pro), ("http.user_agent", Plan::Business), ("ip.src", Plan::Business)];

const COUNT: Shape = Integer(1, i32::MAX as i64);
const PERIOD: Shape = Where(&COUNT, |period| {
    ensure(PERIODS.iter().any(|known| period == known), "it is not a supported period")
});
const TIMEOUT: Shape = Where(&Integer(0, TIMEOUT_MAX as i64), |timeout| {
    let mut known = PERIODS.iter().chain(&[0, TIMEOUT_MAX]);
    ensure(known.any(|known| timeout == known), "it is not a supported timeout")
});
const CHARACTERISTIC: Shape =
    Where(&NonEmptyText, |name| ensure(plan_for(name).is_some(), "it is not a supported characteristic"));
const CHARACTERISTICS: Shape = Where(&List(&CHARACTERISTIC), |names| {
    ensure(items(names).iter().any(|name| name == DATA_CENTER), "it must contain cf.colo.id")
});
const RATELIMIT: Shape = Object(&[
    required("characteristics", CHARACTERISTICS).code(error::CHARACTERISTICS),
    required("period", PERIOD).code(error::PERIOD),
    optional("requests_per_period", COUNT).code(error::REQUESTS),
    optional("score_per_period", COUNT).needs(Plan::Enterprise),
    optional("score_response_header_name", NonEmptyText),
    optional("mitigation_timeout", TIMEOUT).code(error::MITIGATION_TIMEOUT),
    optional("counting_expression", Expression).needs(Plan::Business),
    flag("requests_to_origin"),
]);

/// The smallest plan that may count by this characteristic, if it is one.
fn plan_for(characteristic: &Value) -> Option<Plan> {
    match characteristic.as_str()? {
        DATA_CENTER | "ip.src" => Some(Plan::Free),
        "cf.unique_visitor_id" => Some(Plan::Business),
        name if name.starts_with("http.request.headers[") && name.contains(char::is_uppercase) => None,
        name => ADVANCED.iter().any(|start| name.starts_with(start)).then_some(Plan::Enterprise),
    }
}

impl Validator<'_> {
    pub(super) fn ratelimit_fields(&mut self, pointer: &str, expression: &Value) {
        // The check of every expression reports one that is invalid.
        let Some(Ok(uses)) = expression.as_str().map(expression::scan) else { return };
        for (field, plan) in PAID_FIELDS {
            if self.plan < plan && uses.fields.contains(&field) {
                let message = format!("not entitled to use the field {field} in a rate limiting rule");
                self.problems.plain(error::NOT_ENTITLED, pointer, message);
            }
        }
    }

    pub(super) fn ratelimit(&mut self, action: &str, pointer: &str, limit: &Value) {
        self.check(&RATELIMIT, NO_CODE, pointer, limit);
        if !limit.is_object() {
            return;
        }
        let scored = count_of(limit, &["score_per_period", "score_response_header_name"]);
        if !matches!((count_of(limit, &["requests_per_period"]), scored), (1, 0) | (0, 2)) {
            let reason = "either it, or score_per_period with score_response_header_name, is required";
            let pointer = format!("{pointer}/requests_per_period");
            self.problems.invalid(error::REQUESTS, &pointer, &limit["requests_per_period"], reason);
        }
        let period = limit["period"].as_u64().unwrap_or_default();
        let timeout = limit["mitigation_timeout"].as_u64().unwrap_or_default();
        if (1..period).contains(&timeout) {
            let (pointer, reason) =
                (format!("{pointer}/mitigation_timeout"), "it is shorter than the period");
            self.problems.invalid(error::MITIGATION_TIMEOUT, &pointer, &timeout.into(), reason);
        }
        let refusals = [
            ("period", period_refusal(self.plan, period)),
            ("mitigation_timeout", timeout_refusal(self.plan, action, timeout)),
            ("characteristics", characteristic_refusal(self.plan, &limit["characteristics"])),
        ];
        for (field, what) in refusals.into_iter().filter_map(|(field, what)| Some((field, what?))) {
            let message = format!("not entitled to use {what}");
            self.problems.plain(error::NOT_ENTITLED, &format!("{pointer}/{field}"), message);
        }
    }
}

fn period_refusal(plan: Plan, period: u64) -> Option<String> {
    // Cloudflare's documentation gives the longest period of each plan.
    let max = match plan {
        Plan::Free => FREE_SECONDS,
        Plan::Pro => 60,
        Plan::Business => 600,
        Plan::Enterprise => return None,
    };
    let allowed: Vec<u64> = PERIODS.into_iter().filter(|known| *known <= max).collect();
    (period > max && PERIODS.contains(&period))
        .then(|| format!("the period {period}, can only use a period among {allowed:?}"))
}

fn timeout_refusal(plan: Plan, action: &str, timeout: u64) -> Option<String> {
    /// Cloudflare's documentation: the longest mitigation on the Pro plan.
    const PRO_MAX: u64 = 3600;
    match plan {
        Plan::Free if timeout != FREE_SECONDS => {
            Some(format!("a mitigation timeout different from {FREE_SECONDS}"))
        }
        Plan::Pro | Plan::Business if action.ends_with("challenge") && timeout != 0 => {
            Some("a mitigation timeout different from 0 with a challenge".to_owned())
        }
        Plan::Pro if timeout > PRO_MAX => Some(format!("a mitigation timeout above {PRO_MAX}")),
        _ => None,
    }
}

fn characteristic_refusal(plan: Plan, names: &Value) -> Option<String> {
    let name = items(names).iter().find(|name| plan_for(name).is_some_and(|needed| plan < needed))?;
    Some(format!("the characteristic {}", name.as_str()?))
}
