//! Hooks for EmailRouting: protects another provider's mail records, reports broken ones, and exports only a zone that receives mail.

use serde_json::{Value, json};

use super::json_field::text;
use super::settings::{self, settings_hooks};
use crate::export::{Export, Exported};
use crate::generated::email_routing::KIND;
use crate::table::{Hooks, Parents};

pub(crate) static HOOKS: Hooks =
    Hooks { canonical, unsafe_to_update, waits_for, export, ..settings_hooks!(KIND) };

/// Addresses are compared regardless of case.
fn canonical(wire: &Value, _: &Parents<'_>) -> Value {
    let mut canonical = settings::canonical(&KIND, wire);
    if let Some(Value::String(target)) = canonical.pointer_mut("/catch_all/actions/0/value/0") {
        target.make_ascii_lowercase();
    }
    if let Some(action) = canonical.pointer_mut("/catch_all/actions/0").filter(|it| it["type"] == "drop") {
        *action = json!({ "type": "drop" });
    }
    canonical
}

/// The SPF record that Cloudflare writes over any other when routing is turned on.
pub(super) const SPF: &str = "v=spf1 include:_spf.mx.cloudflare.net ~all";

fn unsafe_to_update(_: &Value, apex_records: &Value) -> Option<String> {
    let contents = |of_type: &'static str| {
        let records = apex_records.as_array().into_iter().flatten().filter(move |it| it["type"] == of_type);
        records.map(|it| text(it, "content").trim_matches('"').to_ascii_lowercase())
    };
    if let Some(server) = contents("MX").find(|it| !it.trim_end_matches('.').ends_with(".mx.cloudflare.net"))
    {
        return Some(format!(
            "an MX record sends the zone's mail to {server:?}, and kflare never touches it; to move the mail to \
             Cloudflare, remove the MX records of the apex yourself"
        ));
    }
    let spf = contents("TXT").find(|it| it.starts_with("v=spf1") && it != SPF)?;
    Some(format!(
        "turning routing on would replace the SPF record {spf:?}; change that record to {SPF:?}, and add your other \
         senders to it again once this resource is Ready"
    ))
}

fn waits_for(wire: &Value, _: &Parents<'_>) -> Option<String> {
    (wire["enabled"] == true && text(wire, "status").starts_with("misconfigured")).then(|| {
        "mail may not arrive, because the zone's MX or SPF records are missing or conflict; repair them under Email \
         Routing in Cloudflare's dashboard"
            .to_owned()
    })
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let of_wrangler = (wire["catch_all"]["source"] == "wrangler")
        .then(|| json!({ "catch_all": export.canonical(wire)["catch_all"] }));
    Ok(settings::export(wire, export, &of_wrangler.unwrap_or_default()).filter(|_| wire["enabled"] == true))
}
