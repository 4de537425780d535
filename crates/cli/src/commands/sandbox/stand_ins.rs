//! Supplies what the Helm chart and the user's Cloudflare account would, if the manifests rely on it and lack it.

use std::collections::BTreeSet;

use harness::world::{ACCOUNT, ACCOUNT_ID, gateway};
use kinds::hooks::domain_name::canonical;
use kinds::json::{as_text, items};
use kinds::names;
use kinds::names::ingress::LEGACY_CLASS;
use kinds::names::routing::{APPLICATION_KIND, TUNNEL_KIND};
use model::listed;
use model::resources::{account_kind, zone_kind};
use serde_json::Value;

use crate::manifest::usage::CHART_CLASS;
use crate::manifest::{self, Manifest};

/// What the manifests lack.
#[derive(Default)]
pub(super) struct StandIns {
    /// They are applied before the user's.
    pub(super) manifests: Vec<Manifest>,
    /// The ID of the account that has the zones.
    pub(super) account: String,
    /// The domains that are active in that account.
    pub(super) zones: BTreeSet<String>,
    /// The domains that Zones would create in the chart's account, which may have them already.
    new_zones: Vec<String>,
}

impl StandIns {
    pub(super) fn of(manifests: &mut [Manifest]) -> anyhow::Result<Self> {
        manifests.iter_mut().for_each(|manifest| replace_legacy_class(&mut manifest.object));
        let objects = Vec::from_iter(manifests.iter().map(|manifest| &manifest.object));
        let accounts = Vec::from_iter(of_kind(&objects, account_kind()));
        let own_account = accounts.iter().find(|account| name(account) == ACCOUNT).or(accounts.first());
        let account = own_account.map_or(ACCOUNT, |account| name(account));
        let lacks_class = |kind: &str, field: &str| {
            objects.iter().any(|object| object["spec"][field] == CHART_CLASS)
                && of_kind(&objects, kind).all(|class| name(class) != CHART_CLASS)
        };
        let for_ingresses = lacks_class("IngressClass", "ingressClassName");
        let for_gateways = lacks_class("GatewayClass", "gatewayClassName");
        let is_account_used =
            for_ingresses || for_gateways || objects.iter().any(|object| names_account(object, account));
        let mut manifests = manifest::parse("stand-ins.yaml", include_str!("stand-ins.yaml"))?;
        manifests.retain_mut(|Manifest { object, .. }| match as_text(&object["kind"]) {
            "IngressClass" => for_ingresses,
            "GatewayClass" => for_gateways,
            TUNNEL_KIND => {
                object["spec"]["accountRef"]["name"] = account.into();
                for_ingresses || for_gateways
            }
            _ => is_account_used && own_account.is_none(),
        });
        let mut crds = of_kind(&objects, "CustomResourceDefinition");
        let has_gateway_api = gateway::KINDS.iter().any(|kind| of_kind(&objects, kind).next().is_some());
        if has_gateway_api && crds.all(|crd| crd["spec"]["group"] != names::gateway::GROUP) {
            manifests.splice(..0, manifest::parse("gateway-crds.yaml", gateway::CRDS_YAML)?);
        }
        let id = own_account.map_or(ACCOUNT_ID, |account| as_text(&account["spec"]["accountID"]));
        let creates = |zone: &&Value| own_account.is_none() && adoption_policy(zone).is_empty();
        let new_zones = of_kind(&objects, zone_kind()).filter(creates).map(domain).collect();
        let zones = if is_account_used { zones(&objects, account) } else { BTreeSet::new() };
        Ok(Self { manifests, account: id.to_owned(), zones, new_zones })
    }

    pub(super) fn notes(&self) -> Vec<String> {
        let (mut supplied, mut notes) = (Vec::new(), Vec::new());
        for Manifest { object, .. } in &self.manifests {
            match as_text(&object["kind"]) {
                "CustomResourceDefinition" | "Secret" => {}
                "GatewayClass" => {
                    supplied.push(format!("GatewayClass {CHART_CLASS} (needs gatewayAPI.enabled)"))
                }
                kind => supplied.push(format!("{kind} {}", name(object))),
            }
        }
        if !self.zones.is_empty() {
            supplied.push(format!("an active zone for {}", listed(&Vec::from_iter(self.zones.clone()))));
        }
        if !supplied.is_empty() {
            notes.push(format!(
                "the sandbox supplies what the chart and your account would: {}",
                supplied.join(", ")
            ));
        }
        if !self.new_zones.is_empty() {
            let (zones, policy) = (listed(&self.new_zones), names::ADOPTION_POLICY);
            notes.push(format!(
                "if your account already has {zones}, the Zone needs annotation {policy}: adopt"
            ));
        }
        notes
    }
}

/// The annotation selects the chart's default tunnel, which the sandbox has only through the class.
fn replace_legacy_class(object: &mut Value) {
    let is_ingress = object["kind"] == "Ingress" && object["spec"].is_object();
    if is_ingress && object["metadata"]["annotations"][LEGACY_CLASS] == CHART_CLASS {
        object["spec"]["ingressClassName"] = CHART_CLASS.into();
        if let Some(annotations) = object["metadata"]["annotations"].as_object_mut() {
            annotations.remove(LEGACY_CLASS);
        }
    }
}

fn domain(zone: &Value) -> String {
    canonical(as_text(&zone["spec"]["name"]))
}

fn adoption_policy(zone: &Value) -> &str {
    as_text(&zone["metadata"]["annotations"][names::ADOPTION_POLICY])
}

fn of_kind<'o>(objects: &[&'o Value], kind: &str) -> impl Iterator<Item = &'o Value> {
    objects.iter().copied().filter(move |object| object["kind"] == kind)
}

fn name(object: &Value) -> &str {
    as_text(&object["metadata"]["name"])
}

fn names_account(object: &Value, account: &str) -> bool {
    object["spec"]["accountRef"]["name"] == account
}

/// Returns the zones that the account must have. If there are Zones, a host outside them is more likely a typo than another zone.
fn zones(objects: &[&Value], account: &str) -> BTreeSet<String> {
    if of_kind(objects, zone_kind()).next().is_some() {
        let adopts = |zone: &&Value| names_account(zone, account) && adoption_policy(zone) == "adopt";
        return of_kind(objects, zone_kind()).filter(adopts).map(domain).collect();
    }
    let mut zones = BTreeSet::new();
    for host in objects.iter().flat_map(|object| hosts(object)) {
        let host = canonical(host.split('/').next().unwrap_or(host).trim_start_matches("*."));
        // A name such as `nas.local` or `home.duckdns.org` is in no domain that the user has registered.
        if psl::suffix(host.as_bytes()).is_some_and(|suffix| suffix.typ() == Some(psl::Type::Icann)) {
            zones.extend(psl::domain_str(&host).map(str::to_owned));
        }
    }
    zones
}

/// Returns the hosts of an object that needs no Zone for them. That of an application can have a path.
fn hosts(object: &Value) -> Vec<&str> {
    let spec = &object["spec"];
    let hosts = match as_text(&object["kind"]) {
        "Ingress" => Vec::from_iter(items(spec, "rules").iter().map(|rule| &rule["host"])),
        "Gateway" => Vec::from_iter(items(spec, "listeners").iter().map(|listener| &listener["hostname"])),
        "HTTPRoute" => Vec::from_iter(items(spec, "hostnames")),
        APPLICATION_KIND => vec![&spec["domain"]],
        _ => Vec::new(),
    };
    hosts.into_iter().filter_map(Value::as_str).collect()
}
