//! Supplies what the Helm chart and the user's Cloudflare account would, if the manifests rely on it and lack it.

use std::collections::BTreeSet;

use harness::world::{ACCOUNT, ACCOUNT_ID, gateway};
use kinds::hooks::domain_name::{canonical, is_below};
use kinds::json::{as_text, items};
use kinds::names;
use kinds::names::routing::{APPLICATION_KIND, TUNNEL_KIND};
use plan::model::listed;
use plan::model::resources::{account_kind, zone_kind};
use serde_json::Value;

use crate::commands::plan::routing_inputs::CHART_CLASS;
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
}

impl StandIns {
    pub(super) fn of(manifests: &[Manifest]) -> anyhow::Result<Self> {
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
        if !for_ingresses && !for_gateways && !objects.iter().any(|object| names_account(object, account)) {
            return Ok(Self::default());
        }
        let mut manifests = manifest::parse("stand-ins.yaml", include_str!("stand-ins.yaml"))?;
        manifests.retain_mut(|Manifest { object, .. }| match as_text(&object["kind"]) {
            "IngressClass" => for_ingresses,
            "GatewayClass" => for_gateways,
            TUNNEL_KIND => {
                object["spec"]["accountRef"]["name"] = account.into();
                for_ingresses || for_gateways
            }
            _ => own_account.is_none(),
        });
        let mut crds = of_kind(&objects, "CustomResourceDefinition");
        if for_gateways && crds.all(|crd| crd["spec"]["group"] != names::gateway::GROUP) {
            manifests.splice(..0, manifest::parse("gateway-crds.yaml", gateway::CRDS_YAML)?);
        }
        let id = own_account.map_or(ACCOUNT_ID, |account| as_text(&account["spec"]["accountID"]));
        Ok(Self { manifests, account: id.to_owned(), zones: zones(&objects, account, own_account.is_some()) })
    }

    pub(super) fn note(&self) -> Option<String> {
        let objects = self.manifests.iter().map(|manifest| &manifest.object);
        let shown = objects
            .filter(|object| object["kind"] != "CustomResourceDefinition" && object["kind"] != "Secret");
        let mut supplied =
            Vec::from_iter(shown.map(|object| format!("{} {}", as_text(&object["kind"]), name(object))));
        if !self.zones.is_empty() {
            let zones = Vec::from_iter(self.zones.iter().cloned());
            supplied.push(format!("an active zone for {}", listed(&zones)));
        }
        if supplied.is_empty() {
            return None;
        }
        Some(format!("the sandbox supplies what the chart and your account would: {}", supplied.join(", ")))
    }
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

/// Returns the zones that the account must have: those that Zones adopt, and those of the hosts that no Zone covers.
fn zones(objects: &[&Value], account: &str, is_own_account: bool) -> BTreeSet<String> {
    let domain = |zone: &Value| canonical(as_text(&zone["spec"]["name"]));
    let adopts = |zone: &&Value| {
        names_account(zone, account) && zone["metadata"]["annotations"][names::ADOPTION_POLICY] == "adopt"
    };
    let mut zones = BTreeSet::from_iter(of_kind(objects, zone_kind()).filter(adopts).map(domain));
    let declared = BTreeSet::from_iter(of_kind(objects, zone_kind()).map(domain));
    // Manifests that describe an account with its zones are complete, so a host outside them is a mistake.
    if is_own_account && !declared.is_empty() {
        return zones;
    }
    for host in objects.iter().flat_map(|object| hosts(object)) {
        let host = canonical(host.split('/').next().unwrap_or(host).trim_start_matches("*."));
        // Cloudflare has no zone for a name such as `nas.local`.
        if psl::suffix(host.as_bytes()).is_some_and(|suffix| suffix.is_known())
            && !declared.iter().any(|zone| is_below(&host, zone))
        {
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
