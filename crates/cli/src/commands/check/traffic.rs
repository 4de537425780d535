//! Checks that zones and tunnels carry traffic. Their resources are Ready before they do.

use kinds::Resource;
use kinds::json::{as_items, as_text};
use routing::index::TunnelSource;
use serde_json::Value;

use super::report::{Report, Verdict};
use super::tunnel_use::Use;

/// Returns the hosts that an Ingress, an HTTPRoute or a Gateway names.
pub(super) fn hosts(route: &Resource) -> impl Iterator<Item = &str> {
    [("rules", "/host"), ("hostnames", ""), ("listeners", "/hostname")].into_iter().flat_map(|(list, at)| {
        as_items(&route.spec[list]).iter().filter_map(move |item| item.pointer(at)?.as_str())
    })
}

/// Takes each zone with whether routes use it. Other zones are often filled before their name servers change.
pub(super) fn zones(report: &mut Report, subject: &str, zones: &[(Value, bool)]) {
    let mut active = 0;
    for (zone, has_routes) in zones {
        let servers = Vec::from_iter(as_items(&zone["name_servers"]).iter().map(as_text)).join(" and ");
        let problem = match as_text(&zone["status"]) {
            "active" if zone["paused"] == true => {
                "it is paused, so Cloudflare proxies nothing; enable Cloudflare on its overview page"
                    .to_owned()
            }
            "active" => {
                active += 1;
                continue;
            }
            status if zone["type"] == "partial" => {
                format!(
                    "it is {status}, not active; add Cloudflare's verification TXT record at your DNS provider"
                )
            }
            status => {
                format!("it is {status}, not active; set its name servers to {servers} at the registrar")
            }
        };
        let verdict = if *has_routes { Verdict::Failed } else { Verdict::Warning };
        report.add(verdict, &format!("Zone {}", as_text(&zone["name"])), problem);
    }
    if active > 0 {
        report.add(Verdict::Passed, subject, format!("active zones: {active} of {}", zones.len()));
    }
}

/// A tunnel that has neither routes nor ever had a connection may just not be in use yet.
pub(super) fn tunnel(
    report: &mut Report,
    source: TunnelSource,
    subject: &str,
    tunnel: Option<&Value>,
    used_by: Use,
) {
    const FIX: &str = "check that cloudflared runs, and may connect to Cloudflare on port 7844";
    let unless_unused = if used_by == Use::Routes { Verdict::Failed } else { Verdict::Warning };
    let status = tunnel.map(|tunnel| as_text(&tunnel["status"]));
    let if_unused = match source {
        // The operator would create it again.
        TunnelSource::Default | TunnelSource::Previous(_) => {
            "it is down, but nothing in this cluster uses it"
        }
        TunnelSource::Tunnel(_) => {
            "it is down, but nothing in this cluster uses it; unless something else does, you can delete it"
        }
    };
    report.connections.extend(status.map(|status| (source, ["healthy", "degraded"].contains(&status))));
    let (verdict, said) = match status {
        None => (
            unless_unused,
            "it does not exist in Cloudflare; the operator needs Cloudflare Tunnel: Edit, or Argo Tunnel (Legacy): Edit, to create it"
                .to_owned(),
        ),
        Some("healthy") => (Verdict::Passed, "cloudflared is connected".to_owned()),
        Some("degraded") => (Verdict::Warning, format!("some of its connections are down; {FIX}")),
        Some("inactive") => (unless_unused, format!("no cloudflared has connected yet; {FIX}")),
        Some("down") if used_by == Use::Nothing => (Verdict::Warning, if_unused.to_owned()),
        Some(status) => (Verdict::Failed, format!("it is {status}, so no request gets through; {FIX}")),
    };
    report.add(verdict, subject, said);
}
