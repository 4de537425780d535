//! Follows the probe of each pool's monitor through the rules of the pool's tunnels, also those of other clusters.

use kinds::Key;
use kinds::cloudflared::{Configuration, LiveRule};
use kinds::hooks::{host_header, pool_tunnels};
use kinds::json::{items, text};
use kinds::names::ACCESS;
use kinds::names::routing::{MONITOR_KIND, POOL_KIND};
use serde_json::Value;

use super::report::{Report, Verdict};
use super::token::{TokenCheck, not_checked, why};

/// Checks the pools with these resources and IDs.
pub(super) async fn check(report: &mut Report, token: &TokenCheck, resources: &[(Key, &str)]) {
    if resources.is_empty() {
        return;
    }
    let lists = async { Ok((token.objects(POOL_KIND).await?, token.objects(MONITOR_KIND).await?)) };
    let (pools, monitors) = match lists.await {
        Ok(lists) => lists,
        Err(fault) => return not_checked(report, "Probes", "list the pools and monitors", &fault),
    };
    for (key, id) in resources {
        let Some(pool) = pools.iter().find(|pool| pool["id"] == *id) else { continue };
        let subject = format!("{POOL_KIND} {key}");
        let Some(monitor) = monitors.iter().find(|monitor| monitor["id"] == pool["monitor"]) else {
            if text(pool, "monitor_group").is_empty() {
                report.add(
                    Verdict::Warning,
                    &subject,
                    "without a monitor, nothing fails over; set spec.monitorRef",
                );
            }
            continue;
        };
        for origin in items(pool, "origins") {
            let Some(tunnel) = pool_tunnels::tunnel_of(origin) else { continue };
            let (verdict, said) = match token.tunnel_configuration(&tunnel).await {
                Ok(configuration) => trace(monitor, origin, &configuration["config"]),
                Err(fault) => {
                    (Verdict::Failed, format!("cannot read the rules of its tunnel: {}", why(&fault)))
                }
            };
            let is_drained = pool["enabled"] == false || origin["enabled"] == false;
            let verdict = if is_drained && verdict == Verdict::Failed { Verdict::Warning } else { verdict };
            report.add(verdict, &subject, format!("origin {}: {said}", text(origin, "name")));
        }
        if pool["healthy"] == false && pool["enabled"] != false {
            report.add(Verdict::Warning, &subject, "Cloudflare's probes find it unhealthy");
        }
    }
}

/// Says how cloudflared answers a probe, given the configuration of its tunnel.
fn trace(monitor: &Value, origin: &Value, config: &Value) -> (Verdict, String) {
    if !matches!(text(monitor, "type"), "http" | "https") {
        return (
            Verdict::Failed,
            "only HTTP reaches a tunnel; set the monitor's spec.type to https".to_owned(),
        );
    }
    let [own, of_monitor] = [origin, monitor].map(|it| host_header::values(&it["header"]));
    let Some(host) = own[0].as_str().or(of_monitor[0].as_str()) else {
        return (
            Verdict::Failed,
            "the probe has no host, so no route matches it; set the monitor's spec.host".to_owned(),
        );
    };
    let path = Some(text(monitor, "path")).filter(|path| !path.is_empty()).unwrap_or("/");
    let matched = Configuration::read(config)
        .ok()
        .and_then(|it| it.rule_for_url(&format!("https://{host}{path}")).ok());
    let rule = LiveRule::read(matched.map_or(&Value::Null, |at| &config["ingress"][at]));
    let (status, cause) = match rule.status() {
        _ if rule.json.is_null() => {
            ("503", "the tunnel has no valid rules; apply the routes in its cluster".to_owned())
        }
        _ if rule.has_check() => (
            "403",
            format!(
                "the route needs a login; add an Exact path for the probe, in a route without the annotation {ACCESS}"
            ),
        ),
        Some("404") => {
            ("404", "no route of the tunnel matches it; add one, or correct the monitor".to_owned())
        }
        Some("503") => {
            ("503", "its route has no backend; run `kflare status` in the tunnel's cluster".to_owned())
        }
        Some(status) => {
            let said = format!(
                "cloudflared answers the probe for {host}{path} with {status} itself, so a broken application goes unnoticed; probe a real route"
            );
            return (Verdict::Warning, said);
        }
        None => return (Verdict::Passed, format!("the probe for {host}{path} reaches a route")),
    };
    (Verdict::Failed, format!("the probe for {host}{path} gets {status}, because {cause}"))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_probe_is_told_what_cloudflared_would_answer() {
        let rule = |path: &str, service: &str| json!({"hostname": "a.example.com", "path": path, "service": service});
        let mut login = rule("^/admin", "http://a");
        login["originRequest"] = json!({"access": {"required": true, "teamName": "t", "audTag": ["a"]}});
        let rules = [
            rule("^/healthz$", "http://a"),
            rule("^/gone", "http_status:503"),
            rule("^/fixed", "http_status:200"),
            login,
            json!({"service": "http_status:404"}),
        ];
        let config = json!({ "ingress": rules });
        let monitor =
            |path: &str| json!({"type": "https", "path": path, "header": {"host": ["A.example.com"]}});
        for (monitor, origin, config, verdict, words) in [
            (monitor("/healthz?full"), json!({}), &config, Verdict::Passed, "reaches a route"),
            (monitor("/admin"), json!({}), &config, Verdict::Failed, "gets 403"),
            (monitor("/other"), json!({}), &config, Verdict::Failed, "gets 404"),
            (monitor("/gone"), json!({}), &config, Verdict::Failed, "gets 503"),
            (monitor("/fixed"), json!({}), &config, Verdict::Warning, "probe a real route"),
            (monitor("/healthz"), json!({}), &Value::Null, Verdict::Failed, "no valid rules"),
            (
                monitor("/healthz"),
                json!({"header": {"Host": ["b.example.com"]}}),
                &config,
                Verdict::Failed,
                "gets 404",
            ),
            (json!({"type": "https"}), json!({}), &config, Verdict::Failed, "has no host"),
            (json!({"type": "tcp"}), json!({}), &config, Verdict::Failed, "only HTTP"),
        ] {
            let (found, said) = trace(&monitor, &origin, config);
            assert!(found == verdict && said.contains(words), "{monitor}: {found:?} {said}");
        }
    }
}
