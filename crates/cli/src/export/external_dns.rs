//! Converts the workload of an external-dns instance to a DNSPublisher. A flag without an equivalent is an error.

use std::collections::BTreeMap;

use anyhow::{anyhow, bail, ensure};
use kinds::hooks::external_dns::PREFIXES;
use kinds::json::{as_items, as_text, put};
use kinds::names::routing::PUBLISHER_KIND;
use kinds::{Resource, names};
use serde_json::{Value, json};

use super::yaml;

/// The prefix of the environment variables that stand for flags.
const VARIABLE: &str = "EXTERNAL_DNS_";

/// Each source, with its field.
const SOURCES: [(&str, &str); 5] = [
    ("gateway-httproute", "httpRoutes"),
    ("gateway-grpcroute", "grpcRoutes"),
    ("ingress", "ingresses"),
    ("service", "services"),
    ("crd", "dnsEndpoints"),
];

#[derive(Clone, Copy)]
enum Form {
    Text,
    List,
    Switch,
}

/// Each flag with its place in the spec. A `*` stands for the sources whose field ends in the text after it.
const FIELDS: [(&str, Form, &str); 22] = [
    ("txt-owner-id", Form::Text, "/registry/ownerID"),
    ("txt-prefix", Form::Text, "/registry/prefix"),
    ("txt-suffix", Form::Text, "/registry/suffix"),
    ("txt-wildcard-replacement", Form::Text, "/registry/wildcardReplacement"),
    ("cloudflare-proxied", Form::Switch, "/proxied"),
    ("cloudflare-record-comment", Form::Text, "/comment"),
    ("domain-filter", Form::List, "/domains"),
    ("exclude-domains", Form::List, "/excludeDomains"),
    ("zone-id-filter", Form::List, "/zoneIDs"),
    ("namespace", Form::List, "/namespaces"),
    ("managed-record-types", Form::List, "/recordTypes"),
    ("default-targets", Form::List, "/defaultTargets"),
    ("force-default-targets", Form::Switch, "/forceDefaultTargets"),
    ("target-net-filter", Form::List, "/targetNets"),
    ("exclude-target-net", Form::List, "/excludeTargetNets"),
    ("label-filter", Form::Text, "*/labelFilter"),
    ("annotation-filter", Form::Text, "*/annotationFilter"),
    ("gateway-name", Form::Text, "*Routes/gatewayName"),
    ("gateway-namespace", Form::Text, "*Routes/gatewayNamespace"),
    ("gateway-label-filter", Form::Text, "*Routes/gatewayLabelFilter"),
    ("ingress-class", Form::List, "*ingresses/classNames"),
    ("ignore-ingress-tls-spec", Form::Switch, "*ingresses/ignoreTLS"),
];

/// The flags that decide no record, by the start of their names.
const OPERATIONAL: [&str; 18] = [
    "batch-change-",
    "cloudflare-dns-records-per-page",
    "dry-run",
    "enable-legacy-annotation-prefix",
    "events",
    "interval",
    "kube",
    "listen-endpoint-events",
    "log-",
    "metrics-address",
    "min-event-sync-interval",
    "once",
    "provider",
    "request-timeout",
    "server",
    "txt-cache-interval",
    "txt-encrypt-aes-key",
    "txt-new-format-only",
];

/// The flags that are supported with only these values.
const FIXED: [(&str, &[&str]); 6] = [
    ("registry", &["txt"]),
    ("policy", &["sync", "upsert-only"]),
    ("annotation-prefix", &PREFIXES),
    ("crd-source-kind", &["DNSEndpoint"]),
    ("crd-source-apiversion", &["externaldns.k8s.io/v1alpha1"]),
    ("service-type-filter", &["LoadBalancer"]),
];

/// The values of each flag. `None` is a value that comes from a Secret or ConfigMap.
type Flags = BTreeMap<String, Vec<Option<String>>>;

/// Returns a DNSPublisher for each instance with the provider Cloudflare. It only observes, because external-dns still runs.
///
/// # Errors
/// Fails if no container runs external-dns for Cloudflare, or if a flag has no equivalent.
pub fn publishers(objects: &[Value], account: &str) -> anyhow::Result<String> {
    let mut text = String::new();
    for object in objects {
        let pod = ["/spec/template/spec", "/spec/jobTemplate/spec/template/spec", "/spec"]
            .iter()
            .find_map(|it| object.pointer(it));
        for container in pod.map_or(&[][..], |it| as_items(&it["containers"])) {
            let (flags, name) = (flags(container), as_text(&object["metadata"]["name"]));
            if flags.get("provider").is_none_or(|it| !it.contains(&Some("cloudflare".to_owned()))) {
                continue;
            }
            let spec = spec(&flags, account).map_err(|error| anyhow!("cannot convert {name:?}: {error}"))?;
            let metadata =
                json!({ "name": name, "annotations": { names::MANAGEMENT_POLICY: plan::model::OBSERVE } });
            let publisher = json!({ "apiVersion": names::API_VERSION, "kind": PUBLISHER_KIND, "metadata": metadata, "spec": spec });
            text += &yaml::document(&publisher).map_err(anyhow::Error::msg)?;
        }
    }
    ensure!(
        !text.is_empty(),
        "found no container with --provider=cloudflare: pass the output of `kubectl get deployment NAME -o yaml`"
    );
    Ok(text)
}

fn flags(container: &Value) -> Flags {
    let variables = as_items(&container["env"])
        .iter()
        .map(|it| (as_text(&it["name"]), it.get("valueFrom").is_none().then(|| as_text(&it["value"]))));
    let expanded = |text: &str| {
        let replace = |text: String, (name, value): (&str, Option<&str>)| {
            value.map_or(text.clone(), |it| text.replace(&format!("$({name})"), it))
        };
        Some(variables.clone().fold(text.to_owned(), replace)).filter(|it| !it.contains("$("))
    };
    let mut flags = Flags::new();
    let mut words =
        as_items(&container["command"]).iter().chain(as_items(&container["args"])).map(as_text).peekable();
    while let Some(word) = words.next() {
        let Some(flag) = word.strip_prefix("--") else { continue };
        let (name, value) = match (flag.split_once('='), flag.strip_prefix("no-")) {
            (Some(both), _) => both,
            (None, Some(name)) => (name, "false"),
            (None, None) => (flag, words.next_if(|it| !it.starts_with("--")).unwrap_or("true")),
        };
        flags.entry(name.to_owned()).or_default().push(expanded(value));
    }
    for (name, value) in
        variables.clone().filter_map(|(name, value)| Some((name.strip_prefix(VARIABLE)?, value)))
    {
        let values = || value.map_or_else(|| vec![None], |it| it.lines().map(expanded).collect());
        flags.entry(name.to_ascii_lowercase().replace('_', "-")).or_insert_with(values);
    }
    flags
}

fn spec(flags: &Flags, account: &str) -> anyhow::Result<Value> {
    let has =
        |name, value: &str| flags.get(name).is_some_and(|all| all.iter().flatten().any(|it| it == value));
    let policy = if has("policy", "upsert-only") { "UpsertOnly" } else { "Sync" };
    let mut spec = json!({ "accountRef": { "name": account }, "sources": {}, "registry": { "ownerID": "default" }, "policy": policy });
    let fields = Vec::from_iter(SOURCES.iter().filter(|it| has("source", it.0)).map(|it| it.1));
    fields.iter().for_each(|field| spec["sources"][field] = json!({}));
    let mut refused = Vec::new();
    for (name, values) in flags.iter().filter(|(name, _)| !OPERATIONAL.iter().any(|it| name.starts_with(it)))
    {
        let Some(mut values) = values.iter().map(Option::as_deref).collect::<Option<Vec<&str>>>() else {
            bail!(
                "--{name} takes its value from a Secret or ConfigMap: write the value into a copy of the manifest"
            );
        };
        values.retain(|it| !it.is_empty());
        let Some((_, form, place)) = FIELDS.iter().find(|it| it.0 == name) else {
            let is_supported = |value: &&str| match FIXED.iter().find(|it| it.0 == name) {
                Some((_, all)) => all.contains(value),
                None if name == "source" => SOURCES.iter().any(|it| it.0 == *value),
                None => *value == "false",
            };
            refused.extend(
                values
                    .into_iter()
                    .filter(|it| !is_supported(it))
                    .map(|it| format!("--{name}={}", it.escape_debug())),
            );
            continue;
        };
        let value = match (form, values.last()) {
            (_, None) => continue,
            (Form::Text, Some(last)) => json!(last),
            (Form::Switch, Some(last)) => json!(["true", "1"].contains(&&*last.to_ascii_lowercase())),
            (Form::List, _) => json!(std::collections::BTreeSet::from_iter(
                values.iter().flat_map(|it| it.split(',')).map(str::trim)
            )),
        };
        match place.strip_prefix('*').and_then(|it| it.split_once('/')) {
            Some((end, filter)) => fields
                .iter()
                .filter(|it| it.ends_with(end))
                .for_each(|it| spec["sources"][it][filter] = value.clone()),
            None => put(&mut spec, place, value),
        }
    }
    ensure!(
        refused.is_empty(),
        "a DNSPublisher has no equivalent of {}; if no record depends on that, remove it from a copy of the manifest, and otherwise keep external-dns",
        refused.join(", ")
    );
    let publisher = Resource { spec, ..Resource::default() };
    plan::publisher::validate(&publisher).map_err(anyhow::Error::msg)?;
    Ok(publisher.spec)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn converted(args: &str, env: &Value) -> anyhow::Result<String> {
        let container = json!({ "args": Vec::from_iter(args.split(' ')), "env": env });
        publishers(
            &[
                json!({ "metadata": { "name": "edns" }, "spec": { "template": { "spec": { "containers": [container] } } } }),
            ],
            "main",
        )
    }

    #[test]
    fn flags_and_variables_become_fields() {
        let args = "--provider cloudflare --source=crd --source=gateway-httproute --events --cloudflare-proxied --gateway-name=external \
                    --domain-filter=$(DOMAIN) --domain-filter= --label-filter=a=b --policy=upsert-only --no-txt-encrypt-enabled";
        let env = json!([{ "name": "DOMAIN", "value": "example.com" }, { "name": "EXTERNAL_DNS_TXT_PREFIX", "value": "k8s." }]);
        let text = converted(args, &env).unwrap();
        let expected = json!({
            "accountRef": { "name": "main" }, "policy": "UpsertOnly", "proxied": true, "domains": ["example.com"],
            "registry": { "ownerID": "default", "prefix": "k8s." },
            "sources": { "dnsEndpoints": { "labelFilter": "a=b" }, "httpRoutes": { "labelFilter": "a=b", "gatewayName": "external" } },
        });
        assert_eq!(crate::manifest::parse("", &text).unwrap()[0].object["spec"], expected);
        assert!(text.contains("management-policy: observe"));
    }

    #[test]
    fn what_has_no_equivalent_is_named() {
        let env = json!([{ "name": "SECRET", "valueFrom": {} }]);
        for flag in [
            "--source=traefik-proxy",
            "--txt-encrypt-enabled",
            "--registry=noop",
            "--policy=create-only",
            "--fqdn-template=x",
            "--txt-owner-id=$(SECRET)",
        ] {
            let error =
                converted(&format!("--provider=cloudflare --source=ingress {flag}"), &env).unwrap_err();
            assert!(error.to_string().contains(flag.split('=').next().unwrap()), "{error}");
        }
        assert!(converted("--provider=webhook --source=ingress", &env).is_err());
    }
}
