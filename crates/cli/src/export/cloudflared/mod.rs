//! Converts cloudflared's configuration file to a new Tunnel with a managed cloudflared, and a TunnelConfiguration with the
//! same rules. It writes no DNS record and adopts nothing, so applying the result changes nothing for visitors.

mod file;
mod input;
mod placeholder;
mod summary;
#[cfg(test)]
mod tests;
mod workload;

use anyhow::{Context, anyhow, bail};
use kinds::cloudflared::{Configuration, LiveRule};
use kinds::hooks::domain_name;
use kinds::json::text;
use kinds::names::API_VERSION;
use kinds::names::routing::{CONFIGURATION_KIND, TUNNEL_KIND};
use kinds::table::Parents;
use model::Desired;
use serde_json::{Value, json};

use self::summary::Summary;
use super::verify::Verifier;
use super::{Converted, yaml};

/// Ends the name of the new tunnel, so that it differs from the running one's.
const NAME_SUFFIX: &str = "-kflare";

/// Leaves room in Kubernetes' 63 characters for that suffix, and for the one of the cloudflared Deployment.
const NAME_CHARACTERS_MAX: usize = 40;

/// The start of the name if the configuration suggests none.
const DEFAULT_NAME: &str = "tunnel";

/// The lengths of the groups of a UUID.
const UUID_GROUPS: [usize; 5] = [8, 4, 4, 4, 12];

/// Converts a configuration file, or a ConfigMap or Secret that holds one. `namespace` defaults to that object's.
///
/// # Errors
/// Fails if the file has no configuration that cloudflared accepts, or one that a TunnelConfiguration cannot hold.
pub fn convert(file: &str, account: &str, namespace: Option<&str>) -> anyhow::Result<Converted> {
    let input = input::find(file)?;
    let converted = file::parse(&input.text).and_then(|parsed| {
        let converted = convert_parsed(&input, &parsed, account, namespace)?;
        ensure_serves(&parsed.rules)?;
        Ok(converted)
    });
    match input.place {
        Some(place) => converted.context(place),
        None => converted,
    }
}

fn convert_parsed(
    input: &input::Input,
    parsed: &file::Parsed,
    account: &str,
    namespace: Option<&str>,
) -> anyhow::Result<Converted> {
    ensure_rendered(&parsed.rules)?;
    let configuration = Configuration::read(&json!({ "ingress": parsed.rules }))
        .map_err(|error| anyhow!("cloudflared does not accept it: {error}"))?;
    let name = new_name(parsed.tunnel.as_deref(), input.metadata["name"].as_str());
    let old_namespace = input.metadata["namespace"].as_str();
    let namespace = namespace.or(old_namespace);
    let mut metadata = json!({ "name": name });
    if let Some(namespace) = namespace {
        metadata["namespace"] = namespace.into();
    }
    let (rules, unmatchable): (Vec<_>, Vec<_>) =
        parsed.rules.iter().enumerate().partition(|(_, rule)| can_match(text(rule, "hostname")));
    let mut spec = rules_spec(rules.iter().map(|(_, rule)| (*rule).clone()).collect());
    spec["tunnelRef"] = json!({ "name": name });
    let tunnel =
        json!({ "name": name, "accountRef": { "name": account }, "cloudflared": { "managed": true } });
    let verifier = Verifier::new(namespace).map_err(|status| anyhow!("{}", status.message))?;
    let mut manifests = String::new();
    for (kind, spec) in [(TUNNEL_KIND, tunnel), (CONFIGURATION_KIND, spec)] {
        let manifest = json!({ "apiVersion": API_VERSION, "kind": kind, "metadata": metadata, "spec": spec });
        let admitted = verifier.admitted(&manifest).map_err(anyhow::Error::msg)?;
        if let Some(kind) = kinds::kind(kind).filter(|kind| kind.name == CONFIGURATION_KIND) {
            Desired::of(kind, &admitted, &Parents::new())
                .map_err(|error| anyhow!("its manifest would be invalid: {error}"))?;
        }
        manifests += &yaml::document(&manifest).map_err(anyhow::Error::msg)?;
    }
    let summary = Summary {
        name: &name,
        parsed,
        rules: &rules,
        unmatchable: &unmatchable,
        files: configuration.certificate_files().map(|(_, file)| file).collect(),
        workloads: &input.workloads,
        is_named_after_tunnel: parsed.tunnel.as_deref().is_some_and(is_tunnel_name),
        old_namespace,
        namespace,
    };
    Ok(Converted { manifests, summary: summary.to_string() })
}

/// Fails if a value is a variable that a tool such as Flux or Helm fills in. The export would keep it as it is.
fn ensure_rendered(rules: &[Value]) -> anyhow::Result<()> {
    for (index, rule) in rules.iter().enumerate() {
        for field in ["hostname", "path", "service", "originRequest"] {
            let has_variable = match field {
                "path" => placeholder::is_in_path(text(rule, field)),
                _ => placeholder::is_in_value(&rule[field]),
            };
            if has_variable {
                bail!("ingress[{index}].{field} has a variable; {}", input::RENDERED);
            }
        }
    }
    Ok(())
}

/// Fails if no request would reach an origin. Beside a token, such a file is a stub, and the real rules are in Cloudflare.
fn ensure_serves(rules: &[Value]) -> anyhow::Result<()> {
    let serves = |rule: &Value| can_match(text(rule, "hostname")) && LiveRule::read(rule).forwards();
    if !rules.iter().any(serves) {
        bail!(
            "none of its rules leads a request to an origin, so the new tunnel would serve no host; check their hostnames, or \
             if the real rules are in Cloudflare's dashboard, export them with --account-id as docs/move-cloudflared.md describes"
        );
    }
    Ok(())
}

/// Whether any request can have the hostname of a rule. kflare corrects one with capitals or a trailing dot, so that a rule
/// which cloudflared never used would make its service public.
fn can_match(hostname: &str) -> bool {
    if matches!(hostname, "" | "*") {
        return true;
    }
    let canonical = domain_name::canonical(hostname);
    let host = canonical.strip_prefix("*.").map_or(canonical.clone(), |domain| format!("a.{domain}"));
    let is_label = |label: &str| {
        !label.is_empty() && label.bytes().all(|it| it.is_ascii_alphanumeric() || b"-_".contains(&it))
    };
    let rules = json!([{ "hostname": hostname, "service": "hello_world" }, { "service": "hello_world" }]);
    let alone = Configuration::read(&json!({ "ingress": rules }));
    host.len() <= domain_name::NAME_CHARACTERS_MAX
        && host.split('.').all(is_label)
        && alone.is_ok_and(|alone| alone.rule_for(&host, b"/") == 0)
}

/// Returns a spec with these rules, of which the last catches all.
fn rules_spec(mut rules: Vec<Value>) -> Value {
    let has_others = rules.len() > 1;
    // `defaultService` has no origin settings, and `ingress` must have a rule.
    if let Some(last) = rules.pop_if(|last| has_others && last.get("originRequest").is_none()) {
        return json!({ "ingress": rules, "defaultService": last["service"] });
    }
    if let Some(last) = rules.last_mut() {
        last["hostname"] = "*".into();
    }
    json!({ "ingress": rules })
}

/// Returns true if the value of `tunnel` is neither an ID nor a variable.
fn is_tunnel_name(tunnel: &str) -> bool {
    !tunnel.split('-').map(str::len).eq(UUID_GROUPS) && !placeholder::is_in(tunnel)
}

/// Names the new tunnel after the old one, or else after the object that holds its configuration.
fn new_name(tunnel: Option<&str>, object: Option<&str>) -> String {
    let lowercase =
        tunnel.filter(|tunnel| is_tunnel_name(tunnel)).or(object).unwrap_or_default().to_ascii_lowercase();
    let words = lowercase.split(|c: char| !c.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let mut name = Vec::from_iter(words).join("-");
    name.truncate(NAME_CHARACTERS_MAX);
    let name =
        format!("{}{NAME_SUFFIX}", if name.is_empty() { DEFAULT_NAME } else { name.trim_end_matches('-') });
    if tunnel == Some(&name) { format!("new-{name}") } else { name }
}
