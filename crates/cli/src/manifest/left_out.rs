//! Says why a command leaves out a route, or an object that it cannot read.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use kinds::json::{as_items, as_text, items};
use kinds::names::gateway::PUBLISH_THROUGH;
use kinds::names::ingress::LEGACY_CLASS;
use kinds::names::{ACCESS, LOGIN, PUBLIC};
use kinds::table::Source;
use kinds::{Key, Resource};
use routing::source::gateway::objects::{GATEWAY, HTTP_ROUTE};
use routing::source::ingress::{INGRESS, INGRESS_CLASS};
use serde_json::Value;

use super::usage::{Class, Usage, class_of, group, is_key_of_kflare, is_plain, parent_key};
use super::{Manifest, encrypted, validation};
use crate::output::terminal;

/// The kinds whose controllers render a Helm chart, each with its API group.
const RELEASES: [(&str, &str); 3] = [
    ("helm.toolkit.fluxcd.io", "HelmRelease"),
    ("argoproj.io", APPLICATION),
    ("helm.cattle.io", "HelmChart"),
];

const APPLICATION: &str = "Application";

/// The labels by which the output of a chart differs from a hand-written manifest.
const MANAGED_BY: &str = "app.kubernetes.io/managed-by";
const CHART: &str = "helm.sh/chart";

/// The label with which a chart names its release.
const INSTANCE: &str = "app.kubernetes.io/instance";

/// Why kflare does not serve a route.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Unserved {
    OtherKind,
    NoClass,
    MissingClass(String),
    ForeignClass(String),
    /// Its class is published, but it does not say who may enter.
    NoAudience,
    NoParent,
    MissingGateway(Key),
    ForeignGateway(Key),
    /// The Gateways were not read, or none concerns kflare.
    NoGateways,
}

impl fmt::Display for Unserved {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = match self {
            Self::OtherKind => "kflare serves only Ingresses and HTTPRoutes".to_owned(),
            Self::NoClass => "no class is named, and kflare's is not the default".to_owned(),
            Self::MissingClass(name) => {
                format!("IngressClass {name} was not found; if it is for kflare, add its manifest")
            }
            Self::ForeignClass(name) => {
                format!("IngressClass {name} is another controller's, without annotation {PUBLISH_THROUGH}")
            }
            Self::NoAudience => format!("a published class needs annotation {LOGIN}, {ACCESS} or {PUBLIC}"),
            Self::NoParent => "spec.parentRefs names no Gateway".to_owned(),
            Self::MissingGateway(key) => {
                format!("Gateway {key} was not found; if kflare serves or publishes it, add its manifest")
            }
            Self::ForeignGateway(key) => format!("kflare neither serves nor publishes Gateway {key}"),
            Self::NoGateways => "no Gateway was found that kflare serves or publishes".to_owned(),
        };
        f.write_str(&terminal::escaped(&text))
    }
}

/// The routes that a command leaves out, by reason.
#[derive(Debug, Default)]
pub(crate) struct UnservedRoutes(BTreeMap<Unserved, Vec<String>>);

impl UnservedRoutes {
    pub(crate) fn add(&mut self, title: String, why: Unserved) {
        self.0.entry(why).or_default().push(title);
    }

    pub(crate) fn notes(&self) -> impl Iterator<Item = String> {
        self.0.iter().map(|(why, titles)| {
            let verb = if titles.len() == 1 { "is" } else { "are" };
            format!("{} {verb} left out, because {why}", titles.join(", "))
        })
    }
}

/// Why a command cannot read what kflare may need.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unreadable {
    /// Even its kind is encrypted.
    Hidden,
    /// kflare needs it, and some of its values are encrypted.
    Encrypted,
    /// Another controller renders routes from it, and its values ask for kflare.
    Release,
}

impl Unreadable {
    pub(crate) fn sentence(self, manifest: &Manifest) -> String {
        let (place, title) = (manifest.location.short(), manifest.title());
        let decrypt = "decrypt it first, and pass the output with -f -";
        match self {
            Self::Hidden => {
                format!("{place}: an object is left out, because SOPS hides even its kind; {decrypt}")
            }
            Self::Encrypted => {
                format!("{place}: {title} is left out, because SOPS has encrypted it; {decrypt}")
            }
            Self::Release => format!(
                "{place}: the routes of {title} are left out, because kflare renders no chart; add the output of \
                 `helm template` to the manifests"
            ),
        }
    }
}

impl Usage {
    /// Returns why a manifest is not served, if it is a route. An unknown class or parent gives no reason.
    pub(crate) fn unserved(&self, manifest: &Manifest) -> Option<Unserved> {
        let name = as_text(&manifest.object["kind"]);
        match self.read(manifest) {
            _ if validation::misspelled_builtin(manifest).is_some() => None,
            Some((kind, _)) if self.is_published_in_dns(kind) || kinds::kind(kind).is_some() => None,
            Some((kind, route)) if kind == INGRESS.kind => self.unserved_ingress(&route),
            Some((kind, route)) if kind == HTTP_ROUTE.kind => self.unserved_http_route(&route),
            _ if name.ends_with("Route") && !self.needs(manifest) => Some(Unserved::OtherKind),
            _ => None,
        }
    }

    pub(crate) fn unserved_ingress(&self, ingress: &Resource) -> Option<Unserved> {
        let name = class_of(ingress);
        let has_audience = [LOGIN, ACCESS, PUBLIC].iter().any(|key| ingress.annotation(key).is_some());
        match self.class(INGRESS_CLASS, name) {
            Some(Class::Own) => None,
            Some(Class::Published) if has_audience => None,
            Some(Class::Published) => Some(Unserved::NoAudience),
            _ if name.is_empty() => Some(Unserved::NoClass),
            Some(Class::Foreign) => Some(Unserved::ForeignClass(name.to_owned())),
            None if encrypted::has_ciphertext(name) => None,
            None => Some(Unserved::MissingClass(name.to_owned())),
        }
    }

    fn unserved_http_route(&self, route: &Resource) -> Option<Unserved> {
        let references = &route.spec["parentRefs"];
        let parents = as_items(references)
            .iter()
            .filter(|parent| parent["kind"].as_str().is_none_or(|kind| kind == GATEWAY.kind));
        let parents = Vec::from_iter(parents.map(|parent| parent_key(route, parent)));
        if encrypted::is_encrypted(references) || parents.iter().any(|key| self.uses(GATEWAY.kind, key)) {
            return None;
        }
        Some(match (parents.iter().find(|key| !self.has_gateway(key)), parents.first()) {
            (Some(missing), _) => Unserved::MissingGateway(missing.clone()),
            (None, Some(foreign)) => Unserved::ForeignGateway(foreign.clone()),
            (None, None) => Unserved::NoParent,
        })
    }

    /// Returns why a manifest hides something that kflare may need. A Secret does not count, because no value of one
    /// is ever shown. `rendered` is the result of [`rendered_releases`].
    pub(crate) fn unreadable(&self, manifest: &Manifest, rendered: &BTreeSet<String>) -> Option<Unreadable> {
        let object = &manifest.object;
        if encrypted::hides_kind(object) {
            return if encrypted::has_fields_of_secret(object) { None } else { Some(Unreadable::Hidden) };
        }
        if is_release(manifest) {
            let is_rendered = release_names(object).any(|name| rendered.contains(name));
            let asks = helm_settings(object).iter().any(|settings| self.asks_for_kflare(settings));
            return (!is_rendered && asks).then_some(Unreadable::Release);
        }
        let is_secret = object["kind"] == Source::Secret.name();
        (!is_secret && encrypted::is_encrypted(object) && self.needs(manifest))
            .then_some(Unreadable::Encrypted)
    }

    /// Whether a chart's values have an annotation of kflare, its class, or a Gateway that it serves or publishes.
    fn asks_for_kflare(&self, values: &Value) -> bool {
        match values {
            Value::Array(all) => all.iter().any(|value| self.asks_for_kflare(value)),
            Value::Object(_) if values["enabled"] == false => false,
            // Argo CD lists its parameters by name and value.
            Value::Object(fields) => {
                values["name"].as_str().is_some_and(|name| self.is_for_kflare(name, &values["value"]))
                    || fields.iter().any(|(name, value)| self.is_for_kflare(name, value))
            }
            _ => false,
        }
    }

    /// The same for one value. Its name may be a path, as in `--set`.
    fn is_for_kflare(&self, name: &str, value: &Value) -> bool {
        let name = name.replace("\\.", ".");
        let mut ends =
            std::iter::once(name.as_str()).chain(name.match_indices('.').map(|(at, _)| &name[at + 1..]));
        if ends.clone().any(is_key_of_kflare) {
            return true;
        }
        match (name.as_str(), value) {
            (_, Value::String(class))
                if ends.any(|end| ["className", "ingressClassName", LEGACY_CLASS].contains(&end)) =>
            {
                !is_plain(class) || !class.is_empty() && self.class(INGRESS_CLASS, class) == Some(Class::Own)
            }
            ("parentRefs", _) => {
                as_items(value).iter().any(|parent| self.uses_gateway_named(as_text(&parent["name"])))
            }
            // Argo CD and k3s take the values as text.
            ("values" | "valuesContent", Value::String(text)) => {
                let parsed = super::yaml::parse(text, &mut super::budget::Budget::default());
                parsed.is_ok_and(|(values, _)| self.asks_for_kflare(&values))
            }
            _ => self.asks_for_kflare(value),
        }
    }
}

/// The parts of a release that Helm gets. An Argo CD Application without any may have no chart at all.
fn helm_settings(release: &Value) -> Vec<&Value> {
    let spec = &release["spec"];
    if release["kind"] != APPLICATION {
        return vec![spec];
    }
    items(spec, "sources").iter().chain([&spec["source"]]).map(|source| &source["helm"]).collect()
}

/// Whether another controller may render a Helm chart for this object.
pub(crate) fn is_release(manifest: &Manifest) -> bool {
    RELEASES.contains(&(group(as_text(&manifest.object["apiVersion"])), as_text(&manifest.object["kind"])))
}

/// The names that a release may have in the labels of its objects.
fn release_names(release: &Value) -> impl Iterator<Item = &str> {
    let spec = &release["spec"];
    let sources = items(spec, "sources").iter().chain([&spec["source"]]);
    let names = sources.map(|source| &source["helm"]["releaseName"]);
    names.chain([&spec["releaseName"], &release["metadata"]["name"]]).filter_map(Value::as_str)
}

/// Returns the Helm releases whose output is among the manifests. Such an output need not have a route.
pub(crate) fn rendered_releases(manifests: &[Manifest]) -> BTreeSet<String> {
    let labels = manifests.iter().map(|manifest| &manifest.object["metadata"]["labels"]);
    let of_charts = labels.filter(|labels| labels[MANAGED_BY] == "Helm" || labels[CHART].is_string());
    of_charts.filter_map(|labels| labels[INSTANCE].as_str()).map(str::to_owned).collect()
}
