//! Hooks for LogpushJob: its destination comes from a Secret, and Cloudflare fills in the output options.

use serde_json::{Value, json};

use super::derived::{self, derived_hooks};
use super::{hooks, nested, rule};
use crate::Reason;
use crate::export::{Export, Exported, ZONE_SCOPE};
use crate::generated::logpush_job::KIND;
use crate::json::{as_text, items, text, without, without_nulls};
use crate::table::hooks::Change;
use crate::table::{Form, Hooks, Parents, SpecError, invalid};

pub(crate) static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion { body, canonical, preserve, export }
    checks { refused, uncreatable, failing }
    messages { bills }
};

/// The options that Cloudflare fills in, with their values as JSON. The others default to empty.
const DEFAULTS: [(&str, &str); 7] = [
    ("output_type", r#""ndjson""#),
    ("timestamp_format", r#""unixnano""#),
    ("sample_rate", "1.0"),
    ("field_delimiter", r#"",""#),
    ("record_prefix", r#""{""#),
    ("record_suffix", r#""}\n""#),
    ("CVE-2021-44228", "false"),
];

/// The options in which an empty text replaces a default that is not empty.
const MAY_BE_EMPTY: [&str; 3] = ["field_delimiter", "record_prefix", "record_suffix"];

fn options_form() -> Form {
    KIND.field("outputOptions").map_or(Form::Verbatim, |field| field.form)
}

fn is_known_option(name: &str) -> bool {
    matches!(options_form(), Form::Object(members) if members.iter().any(|it| it.wire.strip_prefix('/') == Some(name)))
}

fn body(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let mut body = derived::body(&KIND, spec, parents);
    if let Some(options) = body.get_mut("output_options") {
        *options = rule::to_wire(options_form(), options);
    }
    Ok(body)
}

fn canonical(wire: &Value, _: &Parents<'_>) -> Value {
    let mut job = derived::canonical(&KIND, wire);
    if job["kind"] == "" {
        job["kind"] = Value::Null;
    }
    // Cloudflare may store the filter with other white space.
    if let Ok(filter) = serde_json::from_str::<Value>(text(&job, "filter")) {
        job["filter"] = filter.to_string().into();
    }
    if let Some(Value::Object(options)) = job.get_mut("output_options") {
        if let Some(rate) = options.get_mut("sample_rate") {
            *rate = json!(rate.as_f64());
        }
        options.retain(|name, value| {
            let is_default = DEFAULTS.contains(&(name, &value.to_string()));
            let is_empty = [json!(null), json!(false), json!(""), json!([])].contains(value);
            let removes_text = *value == "" && MAY_BE_EMPTY.contains(&name.as_str());
            is_known_option(name) && !is_default && (!is_empty || removes_text)
        });
    }
    if job["output_options"] == json!({}) {
        job["output_options"] = Value::Null;
    }
    job
}

fn preserve(body: &mut Value, job: &Value) {
    derived::preserve(&KIND, body, job);
    let options = job["output_options"].as_object().into_iter().flatten();
    for (name, value) in options.filter(|(name, _)| !is_known_option(name)) {
        crate::json::put(body, &format!("/output_options/{name}"), value.clone());
    }
    *body = without_nulls(without(body, &[ZONE_SCOPE]));
}

fn refused(job: &Value, _: &Parents<'_>) -> Option<SpecError> {
    let filter = Some(text(job, "filter")).filter(|filter| !filter.is_empty())?;
    let error = serde_json::from_str::<Value>(filter).err()?;
    Some(invalid(
        "filter",
        format!("is not JSON: line {}: {}", error.line(), crate::json::syntax_problem(filter, &error)),
    ))
}

fn uncreatable(body: &Value) -> Option<SpecError> {
    let options = &body["output_options"];
    (options["field_names"].is_null() && options["record_template"].is_null())
        .then(|| invalid("outputOptions.fieldNames", "is required for a new job; list the fields to send"))
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let mut fields = nested::exported_fields(wire, export)?;
    if let Some(zone) = wire[ZONE_SCOPE].as_str() {
        fields["zoneRef"] = export.reference("Zone", zone).ok_or("its Zone is not exported")?;
    }
    let exported = Exported::from(nested::spec(fields, export));
    Ok(Some(exported.with_secret(export, "destinationSecretRef", "destination")))
}

/// Cloudflare drops the logs that it cannot deliver. It clears the error with the next batch that arrives.
fn failing(_: &Value, job: &Value) -> Option<(Reason, String)> {
    let error =
        Some(text(job, "error_message")).filter(|error| !error.is_empty() && job["enabled"] == true)?;
    let message =
        format!("Cloudflare cannot deliver the logs, so check the destination and its keys: {error}");
    Some((Reason::DestinationRejected, message))
}

fn bills(spec: &Value, change: Change<'_>) -> Option<String> {
    let rate = |options: &Value| options["sample_rate"].as_f64().unwrap_or(1.0);
    let fields = |options: &Value| items(options, "field_names").len();
    let sends_more = change.is_none_or(|(field, from, to)| match field {
        "enabled" => true,
        "filter" => !as_text(from).is_empty(),
        "outputOptions" => rate(to) > rate(from) || fields(to) > fields(from),
        _ => false,
    });
    (spec["enabled"] == true && sends_more)
        .then(|| "Logpush charges for each GB beyond 25 a month".to_owned())
}
