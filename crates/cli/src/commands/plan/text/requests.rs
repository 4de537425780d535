//! Formats the requests that a plan would send, for `--verbose`.

use std::collections::BTreeMap;

use model::{Act, MemberId, Request};
use resources::predict::shown;

use crate::output::harmless;

/// Groups the planned writes by resource. A batch request is listed under each resource in it.
pub(super) fn by_resource(acts: &[Act]) -> BTreeMap<&MemberId, Vec<&Act>> {
    let mut requests: BTreeMap<&MemberId, Vec<&Act>> = BTreeMap::new();
    for act in acts {
        for part in &act.parts {
            requests.entry(&part.member).or_default().push(act);
        }
    }
    requests
}

/// Formats a planned write as its method and target.
pub(super) fn line(act: &Act) -> String {
    match &act.request {
        Request::Cloudflare { call, .. } => {
            let others = act.parts.len() - 1;
            let shared = match others {
                0 => String::new(),
                1 => " (with 1 other)".to_owned(),
                others => format!(" (with {others} others)"),
            };
            let headers = call.headers.iter().map(|(name, value)| format!(" [{name}: {value}]"));
            let files = call.form.iter().flat_map(|form| &form.files).map(|file| format!(" [{file}]"));
            let parts: String = headers.chain(files).collect();
            harmless(&shown(&format!("{} {}{parts}{shared}", call.method, call.uri()))).into_owned()
        }
        Request::Kubernetes(patch) => {
            let verbs: Vec<&str> = act.parts.iter().map(|part| part.write.verb()).collect();
            harmless(&format!(
                "{} {} {} ({})",
                patch.verb.method(),
                patch.target.name(),
                patch.key,
                verbs.join(", ")
            ))
            .into_owned()
        }
    }
}
