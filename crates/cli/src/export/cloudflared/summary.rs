//! Says what a conversion of cloudflared's configuration has left out, and what the user must still do.

use std::collections::BTreeSet;
use std::fmt;

use kinds::cloudflared::{Configuration, HiddenRule, hidden_rules, is_beside_connector};
use kinds::json::text;
use serde_json::Value;

use super::file::Parsed;
use super::workload::Workload;
use crate::output::escaped;

/// The top-level keys that identify the old tunnel.
const TUNNEL_KEYS: [&str; 7] =
    ["cred-file", "credentials-contents", "credentials-file", "origincert", "token", "token-file", "tunnel"];

/// The top-level key for private networks.
const WARP_ROUTING: &str = "warp-routing";

/// The domains in which Docker, Podman and their virtual machines name the machine that runs a container.
const CONTAINER_HOST_DOMAINS: [&str; 5] =
    [".containers.internal", ".docker.internal", ".lima.internal", ".localhost", ".orb.internal"];

/// The facts for the summary. Each rule comes with its position in the file.
pub(super) struct Summary<'a> {
    pub(super) name: &'a str,
    pub(super) parsed: &'a Parsed,
    pub(super) rules: &'a [(usize, &'a Value)],
    pub(super) unmatchable: &'a [(usize, &'a Value)],
    /// The CA bundles that cloudflared reads.
    pub(super) files: BTreeSet<&'a str>,
    pub(super) workloads: &'a [Workload],
    /// Whether the name comes from the old tunnel's, which is unique in the account.
    pub(super) is_named_after_tunnel: bool,
    /// The namespaces of the old and of the new cloudflared, where known.
    pub(super) old_namespace: Option<&'a str>,
    pub(super) namespace: Option<&'a str>,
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

/// Whether a service is on the machine of the old cloudflared.
fn is_on_old_machine(service: &str) -> bool {
    let is_container_host = |host: String| {
        let host = host.trim_end_matches('.').to_ascii_lowercase();
        CONTAINER_HOST_DOMAINS.iter().any(|domain| host.ends_with(domain))
    };
    is_beside_connector(service) || Configuration::host_of_url(service).is_ok_and(is_container_host)
}

impl Summary<'_> {
    /// Whether the new cloudflared is known to run in the namespace of the old one.
    fn keeps_namespace(&self) -> bool {
        self.old_namespace.is_some() && self.old_namespace == self.namespace
    }

    fn write_pod_settings(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.workloads.is_empty() {
            return writeln!(
                f,
                "\nThe new cloudflared has one Pod by default, and none of the old one's variables or flags, such as \
                 TUNNEL_POST_QUANTUM. Before the switch, set them in the chart's `cloudflared` values. To list them here, \
                 add the old Deployment to the input."
            );
        }
        for Workload { title, settings } in self.workloads {
            let heading = format!(
                "Before the switch, carry these settings of {} over to the chart's values",
                escaped(title)
            );
            section(f, &heading, settings)?;
        }
        Ok(())
    }

    fn write_next_steps(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(
            f,
            "\nApplying the manifests changes no DNS record, so the old tunnel keeps serving every host. Then switch the hosts \
             as docs/move-cloudflared.md describes."
        )?;
        let namespace = match (self.old_namespace, self.namespace) {
            (Some(old), Some(new)) if old != new => return Ok(()),
            (_, Some(new)) => format!("the namespace {}", escaped(new)),
            (_, None) => "the new Tunnel's namespace".to_owned(),
        };
        writeln!(
            f,
            "\nKeep {namespace} when you delete the old cloudflared. If its manifests include that Namespace, \
             `kubectl delete -f` or a prune also deletes the new Tunnel, and every host goes down."
        )
    }
}

impl fmt::Display for Summary<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, parsed, rules, .. } = self;
        let count = if rules.len() == 1 { "1 rule".to_owned() } else { format!("{} rules", rules.len()) };
        writeln!(f, "Converted {count} for the new tunnel {name}.")?;
        if !self.is_named_after_tunnel {
            writeln!(
                f,
                "\nThe name {name} must be unique in the Cloudflare account, and another conversion may give it too. If you \
                 have several tunnels, add the cluster and namespace to the Tunnel's `spec.name` before you apply it. Do not \
                 adopt an existing tunnel of that name."
            )?;
        }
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
        section(
            f,
            "These rules never match, as in the old tunnel; move each above the rule that hides it, or remove it",
            hidden_rules(rules.iter().copied())
                .iter()
                .map(|HiddenRule { rule, earlier }| format!("{rule} is hidden by {earlier}")),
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
            services.iter().filter(|service| is_on_old_machine(service)),
        )?;
        section(
            f,
            "These origins have no namespace, so apply the manifests in the namespace of the old cloudflared",
            services.iter().filter(|service| !self.keeps_namespace() && has_short_name(service)),
        )?;
        self.write_pod_settings(f)?;
        self.write_next_steps(f)
    }
}
