//! Finds the settings of the old cloudflared's Pods, which the new ones lack until the chart's values have them.

use kinds::json::{as_text, items, text};
use serde_json::Value;

/// The variables that identify the old tunnel, or that kflare sets itself.
const REPLACED_VARIABLES: [&str; 8] = [
    "NO_AUTOUPDATE",
    "TUNNEL_CRED_CONTENTS",
    "TUNNEL_CRED_FILE",
    "TUNNEL_ID",
    "TUNNEL_METRICS",
    "TUNNEL_ORIGIN_CERT",
    "TUNNEL_TOKEN",
    "TUNNEL_TOKEN_FILE",
];

/// The flags that do the same, or that name the converted file.
const REPLACED_FLAGS: [&str; 9] = [
    "config",
    "cred-file",
    "credentials-contents",
    "credentials-file",
    "metrics",
    "no-autoupdate",
    "origincert",
    "token",
    "token-file",
];

/// A Deployment, StatefulSet or DaemonSet that runs cloudflared.
pub(super) struct Workload {
    /// Its kind and name.
    pub(super) title: String,
    /// What to carry over, each with the chart's value for it. A variable or flag has no value here, as that may be secret.
    pub(super) settings: Vec<String>,
}

impl Workload {
    /// Returns `None` for any other object.
    pub(super) fn of(object: &Value) -> Option<Self> {
        let kind = text(object, "kind");
        let mut settings = match (kind, object["spec"]["replicas"].as_u64()) {
            ("DaemonSet", _) => vec!["a Pod on each node: cloudflared.replicaCount".to_owned()],
            ("Deployment" | "StatefulSet", Some(count @ 2..)) => {
                vec![format!("{count} replicas: cloudflared.replicaCount")]
            }
            ("Deployment" | "StatefulSet", _) => Vec::new(),
            _ => return None,
        };
        let container =
            items(&object["spec"]["template"]["spec"], "containers").iter().find(|container| {
                ["image", "name"].iter().any(|field| text(container, field).contains("cloudflared"))
            })?;
        settings.extend(variables(container));
        settings.extend(flags(container));
        Some(Self { title: format!("{kind} {}", text(&object["metadata"], "name")), settings })
    }
}

fn variables(container: &Value) -> Vec<String> {
    let mut settings = Vec::new();
    for variable in items(container, "env") {
        let name = text(variable, "name");
        if !REPLACED_VARIABLES.contains(&name) {
            settings.push(format!("variable {name}: cloudflared.env"));
        }
    }
    for source in items(container, "envFrom") {
        for (field, kind) in [("configMapRef", "ConfigMap"), ("secretRef", "Secret")] {
            if let Some(name) = source[field]["name"].as_str() {
                settings.push(format!("the variables in {kind} {name}, except credentials: cloudflared.env"));
            }
        }
    }
    settings
}

fn flags(container: &Value) -> Vec<String> {
    let arguments = items(container, "command").iter().chain(items(container, "args"));
    let mut settings = Vec::new();
    // One argument of a shell may hold the whole command line.
    for word in arguments.flat_map(|argument| as_text(argument).split_whitespace()) {
        let flag = word.split_once('=').map_or(word, |(flag, _)| flag);
        let name = flag.trim_start_matches('-');
        // A flag of one letter is the shell's.
        if !flag.starts_with('-') || name.len() < 2 || REPLACED_FLAGS.contains(&name) {
            continue;
        }
        settings.push(match name {
            "protocol" => format!("flag {flag}: cloudflared.protocol"),
            _ => format!("flag {flag}: cloudflared.extraArgs, or its variable in cloudflared.env"),
        });
    }
    settings
}
