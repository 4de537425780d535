//! Generates `docs/reference/reasons.md`, which lists every condition reason, grouped by how kflare retries it.

use std::fmt::Write as _;

use super::File;
use crate::MARK;
use crate::project::Project;
use crate::reasons;

const GROUPS: &[(&str, &str, &str)] = &[
    ("None", "In sync", "kflare reconciles the resource again at drift checks and the periodic resync."),
    ("Wait", "Waiting", "kflare retries when the dependency changes, and once a minute as a fallback."),
    (
        "Look",
        "Waiting for Cloudflare",
        "kflare retries as soon as another resource changes the Cloudflare object in question. To detect changes made \
         directly in Cloudflare, it polls after one minute, then at growing intervals of up to ten minutes.",
    ),
    (
        "Activation",
        "Waiting for activation",
        "The object matches its spec. kflare reads it again after seconds, then at growing intervals of up to ten minutes.",
    ),
    (
        "Rejected",
        "Rejected",
        "kflare retries when the spec, the credentials or other relevant state change, and at the periodic resync.",
    ),
    ("Fault", "Failing", "kflare retries automatically, with increasing backoff."),
];

pub(super) fn files(project: &Project) -> Vec<File> {
    let mut text = format!("<!-- Generated from {} {MARK}. -->\n\n", reasons::PATH);
    text.push_str("# Reasons\n\nThese reasons appear in `Ready` conditions, Events and metrics.\n");
    let stalling = project.reasons.iter().filter(|reason| reason.stalls);
    let stalling: Vec<String> =
        stalling.map(|reason| format!("[`{}`](#{})", reason.name, reason.name.to_lowercase())).collect();
    if !stalling.is_empty() {
        let _ = writeln!(
            text,
            "\nThese need your action, and also set the condition `Stalled=True`: {}.",
            stalling.join(", ")
        );
    }
    for (retry, title, doc) in GROUPS {
        if !project.reasons.iter().any(|reason| reason.retry == *retry) {
            continue;
        }
        let _ = write!(text, "\n## {title}\n\n{doc}\n\n| Reason | Meaning |\n| --- | --- |\n");
        for reason in project.reasons.iter().filter(|reason| reason.retry == *retry) {
            let anchor = reason.name.to_lowercase();
            let _ = writeln!(text, "| <a id=\"{anchor}\"></a>`{}` | {} |", reason.name, reason.doc);
        }
    }
    vec![File { path: "docs/reference/reasons.md".to_owned(), text }]
}
