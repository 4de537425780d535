//! Says what a conversion of cloudflared's configuration has left out, and what the user must still do.

use std::collections::BTreeSet;
use std::fmt;

use kinds::cloudflared::{Configuration, is_beside_connector};
use kinds::json::text;
use serde_json::Value;

use super::file::Parsed;
use crate::output::escaped;

/// The top-level keys that identify the old tunnel.
const TUNNEL_KEYS: [&str; 7] =
    ["cred-file", "credentials-contents", "credentials-file", "origincert", "token", "token-file", "tunnel"];

/// The top-level key for private networks.
const WARP_ROUTING: &str = "warp-routing";

/// The facts for the summary. Each rule comes with its position in the file.
pub(super) struct Summary<'a> {
    pub(super) name: &'a str,
    pub(super) parsed: &'a Parsed,
    pub(super) rules: &'a [(usize, &'a Value)],
    pub(super) unmatchable: &'a [(usize, &'a Value)],
    /// The CA bundles that cloudflared reads.
    pub(super) files: BTreeSet<&'a str>,
    /// Whether the new cloudflared is known to run in the namespace of the old one.
    pub(super) keeps_namespace: bool,
}

/// Writes a heading with its items, if there are any.
fn section(
    f: &mut fmt::Formatter<'_>,
    heading: &str,
    items: impl IntoIterator<Item = impl AsRef<str>>,
) -> fmt::Result {
    for (index, item) in items.into_iter().enumerate() {
        if index == 0 {
            writeln!(f, "\n{heading}:")?;
        }
        writeln!(f, "  {}", escaped(item.as_ref()))?;
    }
    Ok(())
}

/// Whether a service's host is a name that Kubernetes completes with the namespace of the Pod.
fn has_short_name(service: &str) -> bool {
    let is_short = |host: String| !host.is_empty() && !host.contains(['.', ':']);
    !is_beside_connector(service) && Configuration::host_of_url(service).is_ok_and(is_short)
}

impl fmt::Display for Summary<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, parsed, rules, .. } = self;
        let count = if rules.len() == 1 { "1 rule".to_owned() } else { format!("{} rules", rules.len()) };
        writeln!(f, "Converted {count} for the new tunnel {name}.")?;
        let keys = || parsed.other_keys.iter().map(String::as_str);
        section(
            f,
            "Left out, because the new tunnel has its own name and credentials",
            keys().filter(|key| TUNNEL_KEYS.contains(key)),
        )?;
        section(
            f,
            "Left out, because kflare runs cloudflared; set what you need in the chart's `cloudflared` values",
            keys().filter(|key| !TUNNEL_KEYS.contains(key) && *key != WARP_ROUTING),
        )?;
        section(
            f,
            "Left out; private networks stay with the old tunnel until you move each to a TunnelRoute",
            keys().filter(|key| *key == WARP_ROUTING),
        )?;
        section(f, "Left out, because cloudflared ignores them too", &parsed.ignored_keys)?;
        let hostname =
            |(index, rule): &(usize, &Value)| format!("ingress[{index}]: {}", text(rule, "hostname"));
        section(
            f,
            "Left out, because no request can match their hostname",
            self.unmatchable.iter().map(hostname),
        )?;
        section(f, "Rounded up to whole seconds", &parsed.rounded_keys)?;
        section(
            f,
            "Mount these files with the chart's `cloudflared.volumes` and `cloudflared.volumeMounts`, or cloudflared rejects all rules",
            &self.files,
        )?;
        let services = BTreeSet::from_iter(rules.iter().map(|(_, rule)| text(rule, "service")));
        section(
            f,
            "The new cloudflared runs in its own Pod, and cannot reach these origins; replace each with a Service",
            services.iter().filter(|service| is_beside_connector(service)),
        )?;
        section(
            f,
            "These origins have no namespace, so apply the manifests in the namespace of the old cloudflared",
            services.iter().filter(|service| !self.keeps_namespace && has_short_name(service)),
        )?;
        writeln!(
            f,
            "\nApplying the manifests changes no DNS record, so the old tunnel keeps serving every host. Then switch the hosts \
             as docs/move-cloudflared.md describes."
        )
    }
}
