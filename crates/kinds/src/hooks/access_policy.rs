//! Hooks for AccessPolicy: its rules, and a session duration that Cloudflare may fill in.

use serde_json::Value;

use super::derived::derived_hooks;
use super::{access_rules, hooks};
use crate::export::{Export, Exported};
use crate::generated::access_policy::KIND;
use crate::table::{Hooks, Parents};

const DURATION: &str = "session_duration";

/// A policy that was written without a duration may come back with this one. The two differ only for a spec that sets one.
const FILLED_IN: &str = "24h";

/// The hooks for AccessPolicy.
pub static HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion {
        body: |spec, parents| access_rules::body(&KIND, spec, parents),
        canonical,
        compared: |wire, body| {
            body.get(DURATION).map(|_| [wire, body].map(|it| access_rules::canonical(&KIND, it)))
        },
        export,
    }
};

fn canonical(wire: &Value, _: &Parents<'_>) -> Value {
    let mut canonical = access_rules::canonical(&KIND, wire);
    if canonical[DURATION] == FILLED_IN {
        canonical[DURATION] = Value::Null;
    }
    canonical
}

fn export(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let mut spec = access_rules::spec(wire, export)?;
    if wire[DURATION] == FILLED_IN {
        spec["sessionDuration"] = FILLED_IN.into();
    }
    Ok(Some(spec.into()))
}
