//! The cron triggers of a Worker. They are validated and stored, and never fire.

use std::ops::RangeInclusive;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::error::{WorkerError, invalid};
use super::find;
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::products::{Context, Outcome, table};
use crate::cloudflare::state::{World, stamp};

/// Cloudflare docs: the cron triggers of an account on a paid plan. Applied to each Worker here.
const SCHEDULES_MAX: usize = 250;
const MONTHS: [&str; 12] =
    ["JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"];
/// Cloudflare numbers the days from 1 for Sunday, and has no day 0.
const WEEKDAYS: [&str; 7] = ["SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"];

#[derive(Clone)]
pub(super) struct Schedule {
    pub(super) cron: String,
    created: Timestamp,
}

/// The schedules that replace `current`. An expression that stays keeps its creation time.
pub(super) fn replaced<'a>(
    current: &[Schedule],
    crons: impl Iterator<Item = &'a Value>,
    now: Timestamp,
) -> Result<Vec<Schedule>, WorkerError> {
    let mut schedules: Vec<Schedule> = Vec::new();
    for given in crons {
        let cron = given
            .as_str()
            .filter(|cron| is_cron(cron))
            .ok_or_else(|| WorkerError::Cron(given.to_string()))?;
        if schedules.iter().all(|other| other.cron != cron) {
            let created = current.iter().find(|old| old.cron == cron).map_or(now, |old| old.created);
            schedules.push(Schedule { cron: cron.to_owned(), created });
        }
        if schedules.len() > SCHEDULES_MAX {
            return Err(invalid(format!("A Worker can have at most {SCHEDULES_MAX} cron triggers.")));
        }
    }
    Ok(schedules)
}

pub(super) fn get(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let row = |schedule: &Schedule| {
        let created = stamp(schedule.created);
        json!({ "cron": schedule.cron, "created_on": created, "modified_on": created })
    };
    let schedules: Value = find(world, context, call.id(1))?.schedules.iter().map(row).collect();
    Ok(Reply::value(&json!({ "schedules": schedules })))
}

/// Replaces all schedules. The Worker's `modified_on` does not move.
pub(super) fn put(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let (mut script, body) = (find(world, context, call.id(1))?.clone(), call.json()?);
    if world.switches.workers_subdomain_missing {
        return Err(WorkerError::SubdomainRequired.into());
    }
    let given = body.as_array().ok_or_else(|| invalid("The body must be an array of schedules."))?;
    script.schedules =
        replaced(&script.schedules, given.iter().map(|schedule| &schedule["cron"]), context.now)?;
    table::store(world, context, script);
    get(world, context, call)
}

/// Five fields, with the `L`, `W` and `#` extensions of Quartz.
fn is_cron(text: &str) -> bool {
    let upper = text.to_uppercase();
    let [minute, hour, day, month, weekday] = upper.split_whitespace().collect::<Vec<_>>()[..] else {
        return false;
    };
    let is_special_day = matches!(day, "L" | "LW")
        || day.strip_suffix('W').is_some_and(|day| is_value(day, &(1..=31), &[]))
        || day.strip_prefix("L-").is_some_and(|day| is_value(day.trim_end_matches('W'), &(1..=30), &[]));
    let is_weekday = |text: &str| is_value(text, &(1..=7), &WEEKDAYS);
    let is_special_weekday = weekday == "L"
        || weekday.strip_suffix('L').is_some_and(is_weekday)
        || weekday.split_once('#').is_some_and(|(day, nth)| is_weekday(day) && is_value(nth, &(1..=5), &[]));
    is_field(minute, &(0..=59), &[])
        && is_field(hour, &(0..=23), &[])
        && (is_special_day || is_field(day, &(1..=31), &[]))
        && is_field(month, &(1..=12), &MONTHS)
        && (is_special_weekday || is_field(weekday, &(1..=7), &WEEKDAYS))
}

fn is_field(field: &str, range: &RangeInclusive<u8>, names: &[&str]) -> bool {
    field.split(',').all(|term| {
        let (span, step) = term.split_once('/').unwrap_or((term, "1"));
        let is_span = span == "*" || span.splitn(2, '-').all(|end| is_value(end, range, names));
        is_span && is_value(step, &(1..=*range.end()), &[])
    })
}

fn is_value(text: &str, range: &RangeInclusive<u8>, names: &[&str]) -> bool {
    names.contains(&text) || text.parse().is_ok_and(|number| range.contains(&number))
}

#[cfg(test)]
mod tests {
    use super::is_cron;

    #[test]
    fn cron_expressions_are_validated() {
        for valid in [
            "*/5 * * * *",
            "0 17 * * sun",
            "10 7 * * mon-fri",
            "59 23 LW * *",
            "0 18 * * 6L",
            "0,30 1-5/2 1 jan 2#1",
        ] {
            assert!(is_cron(valid), "{valid}");
        }
        for invalid in
            ["", "@daily", "* * * *", "* * * * * *", "60 * * * *", "*/0 * * * *", "0 0 * * 0", "0 0 0 * *"]
        {
            assert!(!is_cron(invalid), "{invalid}");
        }
    }
}
