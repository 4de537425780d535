//! Converts the workload of an external-dns instance to a DNSPublisher. A flag without an equivalent is an error.

use std::collections::BTreeMap;

use anyhow::{anyhow, bail, ensure};
use kinds::hooks::external_dns::PREFIXES;
use kinds::json::{as_items, as_text, put};
use kinds::names::routing::PUBLISHER_KIND;
use kinds::{Resource, names};
use serde_json::{Value, json};

use super::{Converted, yaml};
use crate::output::escaped;

/// The prefix of the environment variables that stand for flags.
const VARIABLE: &str = "EXTERNAL_DNS_";

/// The flag whose value a DNSPublisher can follow.
const DEFAULT_TARGETS: &str = "default-targets";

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
    (DEFAULT_TARGETS, Form::List, "/defaultTargets"),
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
    "provider-cache-time",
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

/// One value of a flag.
#[derive(Clone, PartialEq)]
enum FlagValue {
    Text(String),
    /// The whole value is this key of a ConfigMap.
    ConfigMap {
        name: String,
        key: String,
    },
    /// It depends on a Secret, or in some other way on what the manifest does not show.
    Unknown,
}

impl FlagValue {
    fn text(&self) -> Option<&str> {
        if let Self::Text(text) = self { Some(text) } else { None }
    }
}

/// The values of each flag.
type Flags = BTreeMap<String, Vec<FlagValue>>;

/// Returns a DNSPublisher for each instance with the provider Cloudflare. It only observes, because external-dns still runs.
/// `namespace` is that of an object which names none.
///
/// # Errors
/// Fails if no container runs external-dns for Cloudflare, or if a flag has no equivalent.
pub fn publishers(objects: &[Value], account: &str, namespace: Option<&str>) -> anyhow::Result<Converted> {
    let (mut manifests, mut notes) = (String::new(), Vec::new());
    for object in objects {
        let pod = ["/spec/template/spec", "/spec/jobTemplate/spec/template/spec", "/spec"]
            .iter()
            .find_map(|it| object.pointer(it));
        for container in pod.map_or(&[][..], |it| as_items(&it["containers"])) {
            let (mut flags, name) = (flags(container), as_text(&object["metadata"]["name"]));
            match flags.remove("provider") {
                Some(providers) if providers.iter().any(|it| it.text() == Some("cloudflare")) => {}
                Some(_) => {
                    notes.push(format!(
                        "Left out {name:?}, because its provider is not Cloudflare. Keep it running."
                    ));
                    continue;
                }
                None => continue,
            }
            let namespace = object["metadata"]["namespace"].as_str().or(namespace);
            let spec = resolve_variables(&mut flags, namespace, &mut notes)
                .and_then(|followed| spec(&flags, account, followed))
                .map_err(|error| anyhow!("cannot convert {name:?}: {error}"))?;
            let dropped =
                Vec::from_iter(flags.keys().filter(|it| is_operational(it)).map(|it| format!("--{it}")));
            if !dropped.is_empty() {
                notes.push(format!(
                    "Left out these flags, which do not affect records: {}.",
                    dropped.join(", ")
                ));
            }
            if container.get("envFrom").is_some() {
                notes.push(format!(
                    "The variables in envFrom were not read. If one starts with {VARIABLE}, add its setting to the spec."
                ));
            }
            let metadata =
                json!({ "name": name, "annotations": { names::MANAGEMENT_POLICY: model::OBSERVE } });
            let publisher = json!({ "apiVersion": names::API_VERSION, "kind": PUBLISHER_KIND, "metadata": metadata, "spec": spec });
            manifests += &yaml::document(&publisher).map_err(anyhow::Error::msg)?;
        }
    }
    ensure!(
        !manifests.is_empty(),
        "found no container with --provider=cloudflare: pass the output of `kubectl get deployment NAME -o yaml`"
    );
    notes.push(format!(
        "The DNSPublisher only observes. Apply it and wait until it is Ready, then stop external-dns, and remove the annotation {}.",
        names::MANAGEMENT_POLICY
    ));
    Ok(Converted { manifests, summary: notes.iter().map(|note| format!("{}\n", escaped(note))).collect() })
}

fn is_operational(flag: &str) -> bool {
    OPERATIONAL.iter().any(|start| flag.starts_with(start))
}

/// Returns the value of one of a container's environment variables.
fn variable(container: &Value, name: &str) -> FlagValue {
    let of_config_map = |reference: &Value, key: &str| match reference["name"].as_str() {
        Some(name) => FlagValue::ConfigMap { name: name.to_owned(), key: key.to_owned() },
        None => FlagValue::Unknown,
    };
    let own = as_items(&container["env"]).iter().rfind(|it| it["name"] == name);
    match (own, as_items(&container["envFrom"])) {
        (Some(own), _) if own.get("valueFrom").is_none() => {
            FlagValue::Text(as_text(&own["value"]).to_owned())
        }
        (Some(own), _) => {
            let reference = &own["valueFrom"]["configMapKeyRef"];
            of_config_map(reference, as_text(&reference["key"]))
        }
        // With several sources, any of them may have the variable.
        (None, [only]) => name
            .strip_prefix(as_text(&only["prefix"]))
            .map_or(FlagValue::Unknown, |key| of_config_map(&only["configMapRef"], key)),
        (None, _) => FlagValue::Unknown,
    }
}

/// Replaces each `$(NAME)` in a value, as Kubernetes does.
fn expanded(container: &Value, text: &str) -> FlagValue {
    let mut text = text.to_owned();
    // A variable can refer to those before it.
    for name in as_items(&container["env"]).iter().rev().map(|it| as_text(&it["name"])) {
        if let FlagValue::Text(value) = variable(container, name) {
            text = text.replace(&format!("$({name})"), &value);
        }
    }
    match text
        .strip_prefix("$(")
        .and_then(|rest| rest.strip_suffix(')'))
        .map(|name| (name, variable(container, name)))
    {
        Some((name, value @ FlagValue::ConfigMap { .. })) if !name.contains(')') => value,
        _ if text.contains("$(") => FlagValue::Unknown,
        _ => FlagValue::Text(text),
    }
}

fn flags(container: &Value) -> Flags {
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
        flags.entry(name.to_owned()).or_default().push(expanded(container, value));
    }
    for name in as_items(&container["env"]).iter().map(|it| as_text(&it["name"])) {
        let Some(flag) = name.strip_prefix(VARIABLE) else { continue };
        let values = || match variable(container, name) {
            FlagValue::Text(text) => text.lines().map(|line| expanded(container, line)).collect(),
            other => vec![other],
        };
        flags.entry(flag.to_ascii_lowercase().replace('_', "-")).or_insert_with(values);
    }
    flags
}

/// Removes the flags whose values the manifest does not show, where the DNSPublisher can do without them. Returns
/// `defaultTargetsFrom`, if it replaces one.
fn resolve_variables(
    flags: &mut Flags,
    namespace: Option<&str>,
    notes: &mut Vec<String>,
) -> anyhow::Result<Option<Value>> {
    let is_variable = |flag| flags.get(flag).is_some_and(|all| all.iter().any(|it| it.text().is_none()));
    let has_domains = flags.get("domain-filter").into_iter().flatten().any(|it| it.text() != Some(""));
    let has_variable_targets = is_variable(DEFAULT_TARGETS);
    if is_variable("zone-id-filter") && has_domains {
        flags.remove("zone-id-filter");
        notes.push(
            "Left out --zone-id-filter, because its value comes from a Secret or ConfigMap, so spec.domains alone chooses the \
             zones. If the observed DNSPublisher would write to another zone, add spec.zoneIDs."
                .to_owned(),
        );
    }
    if !has_variable_targets {
        return Ok(None);
    }
    let values = flags.remove(DEFAULT_TARGETS).unwrap_or_default();
    let [FlagValue::ConfigMap { name, key }] = values.as_slice() else {
        bail!(
            "--{DEFAULT_TARGETS} takes its value from a variable, which a DNSPublisher can follow only if it is one key of a \
             ConfigMap; if the value never changes, write it into a copy of the manifest; otherwise create a DNSRecord with \
             contentFrom, and write that record's name there"
        );
    };
    let Some(namespace) = namespace else {
        bail!(
            "--{DEFAULT_TARGETS} comes from ConfigMap {name:?}, whose namespace the manifest does not name; pass -n NAME"
        );
    };
    notes.push(format!(
        "The default targets follow key {key:?} of ConfigMap {namespace}/{name}, so keep that ConfigMap."
    ));
    Ok(Some(json!({ "configMapKeyRef": { "namespace": namespace, "name": name, "key": key } })))
}

fn spec(flags: &Flags, account: &str, default_targets_from: Option<Value>) -> anyhow::Result<Value> {
    let has =
        |name, value: &str| flags.get(name).is_some_and(|all| all.iter().any(|it| it.text() == Some(value)));
    let policy = if has("policy", "upsert-only") { "UpsertOnly" } else { "Sync" };
    let mut spec = json!({ "accountRef": { "name": account }, "sources": {}, "registry": { "ownerID": "default" }, "policy": policy });
    let fields = Vec::from_iter(SOURCES.iter().filter(|it| has("source", it.0)).map(|it| it.1));
    fields.iter().for_each(|field| spec["sources"][field] = json!({}));
    let mut refused = Vec::new();
    if let Some(from) = default_targets_from {
        spec["defaultTargetsFrom"] = from;
    }
    ensure!(
        !has("txt-encrypt-enabled", "true"),
        "a DNSPublisher cannot read the TXT records of --txt-encrypt-enabled; remove the flag from a copy of the manifest, \
         and list the hosts in the DNSPublisher's annotation {}",
        names::gateway::ADOPT_HOSTS
    );
    for (name, values) in flags.iter().filter(|(name, _)| !is_operational(name)) {
        let Some(mut values) = values.iter().map(FlagValue::text).collect::<Option<Vec<&str>>>() else {
            bail!(
                "--{name} takes its value from a Secret or ConfigMap: write the value into a copy of the manifest; the \
                 DNSPublisher then keeps that value, even if the Secret or ConfigMap changes"
            );
        };
        ensure!(
            !values.iter().any(|it| it.contains("${")),
            "--{name} has a variable that is not filled in; pass the output of `kubectl get deployment NAME -o yaml`"
        );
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
    routing::publisher::validate(&publisher).map_err(anyhow::Error::msg)?;
    Ok(publisher.spec)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn converted(args: &str, env: &Value) -> anyhow::Result<Converted> {
        let container = json!({ "args": Vec::from_iter(args.split(' ')), "env": env });
        publishers(
            &[
                json!({ "metadata": { "name": "edns" }, "spec": { "template": { "spec": { "containers": [container] } } } }),
            ],
            "main",
            Some("dns"),
        )
    }

    #[test]
    fn flags_and_variables_become_fields() {
        let args = "--provider cloudflare --source=crd --source=gateway-httproute --events --cloudflare-proxied --gateway-name=external \
                    --domain-filter=$(DOMAIN) --domain-filter= --label-filter=a=b --policy=upsert-only --no-txt-encrypt-enabled";
        let env = json!([{ "name": "DOMAIN", "value": "example.com" }, { "name": "EXTERNAL_DNS_TXT_PREFIX", "value": "k8s." }]);
        let Converted { manifests: text, summary } = converted(args, &env).unwrap();
        assert!(summary.contains("affect records: --events."), "{summary}");
        let expected = json!({
            "accountRef": { "name": "main" }, "policy": "UpsertOnly", "proxied": true, "domains": ["example.com"],
            "registry": { "ownerID": "default", "prefix": "k8s." },
            "sources": { "dnsEndpoints": { "labelFilter": "a=b" }, "httpRoutes": { "labelFilter": "a=b", "gatewayName": "external" } },
        });
        assert_eq!(crate::manifest::parse("", &text).unwrap()[0].object["spec"], expected);
        assert!(text.contains("management-policy: observe"));
    }

    #[test]
    fn a_changing_value_is_followed_or_named() {
        let env = json!([
            { "name": "TARGET", "valueFrom": { "configMapKeyRef": { "name": "ddns", "key": "ip" } } },
            { "name": "SECRET", "valueFrom": { "secretKeyRef": { "name": "cloudflare", "key": "id" } } },
        ]);
        let convert = |flags: &str| converted(&format!("--provider=cloudflare --source=crd {flags}"), &env);
        let Converted { manifests, summary } =
            convert("--default-targets=$(TARGET) --zone-id-filter=$(SECRET) --domain-filter=example.com")
                .unwrap();
        let spec = &crate::manifest::parse("", &manifests).unwrap()[0].object["spec"];
        let from = json!({ "configMapKeyRef": { "namespace": "dns", "name": "ddns", "key": "ip" } });
        assert_eq!(
            [&spec["defaultTargetsFrom"], &spec["defaultTargets"], &spec["zoneIDs"]],
            [&from, &Value::Null, &Value::Null]
        );
        assert!(summary.contains("Left out --zone-id-filter") && summary.contains("dns/ddns"), "{summary}");
        for (flags, advice) in [
            ("--default-targets=$(SECRET)", "contentFrom"),
            ("--default-targets=lb.$(TARGET)", "contentFrom"),
            ("--default-targets=$(TARGET) --default-targets=192.0.2.1", "contentFrom"),
            ("--zone-id-filter=$(SECRET)", "keeps that value"),
            ("--txt-encrypt-enabled", "adopt-hosts"),
        ] {
            let error = convert(flags).unwrap_err().to_string();
            assert!(error.contains(advice), "{flags}: {error}");
        }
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
