//! Translates Kubernetes objects into the record sets that they ask for, by the rules of external-dns.
//!
//! Where external-dns would fall back to a default or to nothing, and so change or delete a record, the record is kept.

use kinds::hooks::domain_name::canonical;
use kinds::hooks::external_dns::{PREFIXES, TYPES};
use kinds::json::{as_text, items, text};
use kinds::names::ingress::LEGACY_CLASS;
use kinds::{Reason, Resource, names};
use model::dns::publisher_filters::Filters;
use model::published::WhyKept;
use serde_json::Value;

use super::annotations::{self, ATTRIBUTES, FilteredAnnotations, HostnameSource, attributes};
use super::config_maps::ConfigMaps;
use super::gateways::{Gateways, HostTargets, RouteHosts};
use super::listed;
use super::settings::PublisherSettings;
use super::source::Source;
use super::source_kinds::DNS_ENDPOINT;
use super::sources::{Namespaces, Sources, addresses};
use super::targets::Target;
use crate::source::ingress::INGRESS;
use crate::types::SERVICE;

/// Returns what the objects of a DNSPublisher ask for. Nothing if its spec is invalid.
#[must_use]
pub fn sources_of(publisher: &Resource, sources: &Sources, namespaces: &Namespaces) -> Vec<Source> {
    let Ok(mut settings) = PublisherSettings::of(publisher) else { return Vec::new() };
    let config_maps = sources.config_maps.get(&publisher.key());
    translate(&mut settings, sources, config_maps, namespaces, &FilteredAnnotations::default())
}

/// Completes the settings with the default targets of a ConfigMap, and returns what each selected object asks for, oldest first.
pub(super) fn translate(
    settings: &mut PublisherSettings,
    sources: &Sources,
    config_maps: Option<&ConfigMaps>,
    namespaces: &Namespaces,
    filtered: &FilteredAnnotations,
) -> Vec<Source> {
    if let Some(Ok(targets)) = config_maps.and_then(|maps| maps.default_targets.as_ref()) {
        settings.spec.default_targets.clone_from(targets);
    }
    let (settings, gateways) = (&*settings, Gateways::new(sources, namespaces, filtered));
    let mut all = Vec::new();
    for (watched, filters) in &settings.sources {
        let translator = Translator { kind: watched.kind, settings, filters, filtered, gateways: &gateways };
        let selected = sources.all(watched.kind).filter(|object| translator.selects(object));
        all.extend(selected.map(|object| translator.translate(&object)));
    }
    let lists = config_maps.into_iter().flat_map(|maps| maps.lists.values());
    all.extend(lists.map(|list| listed::translate(list, settings)));
    all.sort_by(|left, right| (left.created, &left.key).cmp(&(right.created, &right.key)));
    all
}

/// Translates the objects of one kind.
struct Translator<'a> {
    kind: &'static str,
    settings: &'a PublisherSettings,
    filters: &'a Filters,
    filtered: &'a FilteredAnnotations,
    gateways: &'a Gateways<'a>,
}

impl Translator<'_> {
    fn selects(&self, object: &Resource) -> bool {
        let (filters, namespaces) = (self.filters, &self.settings.spec.namespaces);
        (namespaces.is_empty() || namespaces.contains(&object.metadata.namespace))
            && filters.selects(object)
            && (filters.class_names.is_empty()
                || class_of(object).is_some_and(|class| filters.class_names.contains(class)))
            && (self.kind == DNS_ENDPOINT.kind || annotations::is_for_external_dns(object))
    }

    fn translate(&self, object: &Resource) -> Source {
        let mut source = Source::new(self.kind, object);
        if self.kind == DNS_ENDPOINT.kind {
            for entry in items(&object.spec, "endpoints") {
                self.add_entry(&mut source, entry);
            }
        } else {
            self.add_hosts(&mut source, object);
        }
        self.check_annotations(&mut source, object);
        source.finish(object)
    }

    /// Adds the hosts of a Service, an Ingress or a route.
    fn add_hosts(&self, source: &mut Source, object: &Resource) {
        let hostname_source = HostnameSource::of(self.kind, object);
        let names = self.host_names(object, hostname_source.clone().unwrap_or(HostnameSource::Both));
        let found = if self.kind == INGRESS.kind || self.kind == SERVICE.kind {
            self.own_targets(object, &names)
        } else {
            let names_none = names.is_empty() && hostname_source == Ok(HostnameSource::Both);
            let hosts = if names_none { RouteHosts::OfListeners } else { RouteHosts::Named(&names) };
            self.gateways.attach(self.kind, object, hosts, self.filters)
        };
        let attributes =
            attributes(|name| annotations::get(object, name), annotations::get(object, "ttl"), self.settings);
        let attributes = match (attributes, hostname_source) {
            (Err(why), _) | (Ok(_), Err(why)) => Err(why),
            (Ok(attributes), Ok(_)) => Ok(attributes),
        };
        for (host, targets) in &found.hosts {
            source.add(
                self.settings,
                host,
                targets.iter().map(|target| Target::address(target)).collect(),
                &attributes,
            );
        }
        if !found.misread.is_empty() {
            // A misspelled annotation on a Gateway may have changed the targets of all its routes.
            source.problems.extend(found.misread);
            return source.freeze();
        }
        if source.hosts().next().is_some() {
            source.problems.extend(found.problems);
        }
        // Without any target, kflare cannot tell which of the object's earlier hosts it still wants.
        let is_frozen = found.unresolved.is_some() || found.hosts.is_empty();
        let Some(why) = found.unresolved.or(found.rejected) else { return };
        for name in names {
            let has_targets = found.hosts.get(&name).is_some_and(|targets| !targets.is_empty());
            if !self.settings.includes(&name) || has_targets {
                continue;
            }
            // A route usually waits only for a moment, but nothing will give such a Service an address.
            if self.kind == SERVICE.kind {
                let text = format!("it gets no record, and any that it has is kept, because {why}");
                source.warn(&name, Reason::SourceUnavailable, &text);
                source.kept.insert(name, WhyKept::Known);
            } else {
                source.kept.insert(name, WhyKept::Because(why.clone()));
            }
        }
        if is_frozen {
            source.frozen = Some(WhyKept::Because(why));
        }
    }

    fn host_names(&self, object: &Resource, from: HostnameSource) -> Vec<String> {
        let mut names = Vec::new();
        if from != HostnameSource::Annotation {
            names.extend(items(&object.spec, "rules").iter().map(|rule| text(rule, "host")));
            if !self.filters.ignore_tls {
                names.extend(
                    items(&object.spec, "tls").iter().flat_map(|tls| items(tls, "hosts")).map(as_text),
                );
            }
            names.extend(items(&object.spec, "hostnames").iter().map(as_text));
        }
        if from != HostnameSource::Spec {
            names.extend(annotations::split(annotations::get(object, "hostname")));
        }
        names.into_iter().filter(|name| !name.is_empty()).map(canonical).collect()
    }

    /// Points each name at the addresses of a Service or an Ingress.
    fn own_targets(&self, object: &Resource, names: &[String]) -> HostTargets {
        let spec = &object.spec;
        let has_load_balancer =
            self.kind == INGRESS.kind || spec["type"] == names::routing::LOAD_BALANCER_TYPE;
        let mut own = Vec::new();
        if has_load_balancer || spec["type"] == "ExternalName" {
            own = addresses(object);
        }
        if spec["externalIPs"].is_null() {
            own.extend(spec["externalName"].as_str());
        }
        let targets = annotations::targets(object, own);
        let wants_cluster_ip = annotations::get(object, "internal-hostname").is_some();
        let mut found = HostTargets::default();
        if wants_cluster_ip || (!has_load_balancer && targets.is_empty()) {
            let why = "only the load balancer of a Service is published; set its type to LoadBalancer, or set annotation target";
            found.unresolved = Some(why.to_owned());
        }
        found.hosts.extend(names.iter().map(|name| (name.clone(), targets.clone())));
        found
    }

    /// Adds one entry of a DNSEndpoint.
    fn add_entry(&self, source: &mut Source, entry: &Value) {
        let host = canonical(text(entry, "dnsName"));
        if !self.settings.includes(&host) {
            source.check_name(&host);
            return;
        }
        let properties = items(entry, "providerSpecific");
        let mut ignored = Vec::from_iter(properties.iter().map(|property| text(property, "name")));
        ignored.retain(|name| !ATTRIBUTES.contains(&&*attribute_name(name)));
        for name in &ignored {
            // Ignoring it could turn the proxy off.
            let is_meant = |known: &&str| strsim::osa_distance(&attribute_name(name), known) == 1;
            if let Some(meant) = ATTRIBUTES.into_iter().find(is_meant) {
                return source.refuse(&host, &format!("{name:?} is unknown; did you mean {meant}?"));
            }
        }
        if !text(entry, "setIdentifier").is_empty() {
            ignored.push("setIdentifier");
        }
        for name in ignored {
            source.warn(
                &host,
                Reason::AnnotationNotEnforced,
                &format!("{name:?} has no effect in kflare; remove it"),
            );
        }

        let (given, record_type) = (items(entry, "targets"), &entry["recordType"]);
        let targets = if given.is_empty() {
            self.settings.default_targets()
        } else if let Some(kind) = self.settings.types.iter().find(|kind| record_type == **kind) {
            given.iter().map(|target| Target { kind, value: as_text(target) }).collect()
        } else if TYPES.iter().chain(&["caa"]).any(|kind| *record_type == kind.to_ascii_uppercase()) {
            let message = format!(
                "type {record_type} is not published; add it to spec.recordTypes of the DNSPublisher"
            );
            return source.warn(&host, Reason::AnnotationNotEnforced, &message);
        } else {
            return source
                .refuse(&host, &format!("recordType {record_type} is unknown; use one such as CNAME"));
        };
        let ttl = entry["recordTTL"].as_u64().map(|seconds| seconds.to_string());
        let attributes = attributes(|name| property(properties, name), ttl.as_deref(), self.settings);
        source.add(self.settings, &host, targets, &attributes);
    }

    /// Warns of annotations that have no effect, and freezes the object if ignoring one could do harm.
    fn check_annotations(&self, source: &mut Source, object: &Resource) {
        if let Some(why) = annotations::misspelling(self.kind, object) {
            source.warn_object(
                Reason::TransformFailed,
                &format!("its records are left as they are, because {why}"),
            );
            return source.freeze();
        }
        let has_hosts = source.hosts().next().is_some();
        for text in annotations::unknown(object) {
            if has_hosts {
                source.warn_object(Reason::UnknownAnnotation, &text);
            } else {
                // It may have replaced the annotation that named the hosts.
                let text = format!("{text}; any record of the object is kept until you correct or remove it");
                source.warn_object(Reason::UnknownAnnotation, &text);
                source.freeze();
            }
        }
        if !has_hosts {
            return;
        }
        for key in annotations::without_effect(self.kind, object, self.filtered) {
            let message = format!(
                "annotation {key} has no effect on the records of a DNSPublisher for this {}; remove it, unless another controller reads it",
                self.kind
            );
            source.warn_object(Reason::AnnotationNotEnforced, &message);
        }
        let has = |key: &&str| object.metadata.raw_annotation(key).is_some();
        if let Some(key) = [names::ACCESS, names::LOGIN].into_iter().find(has) {
            let message = format!(
                "it is not published, because only a tunnel enforces annotation {key}; remove that, or use a class of kflare"
            );
            source.warn_object(Reason::AnnotationNotEnforced, &message);
            source.freeze();
        }
    }
}

/// Returns the class of an Ingress.
pub(super) fn class_of(ingress: &Resource) -> Option<&str> {
    let field = ingress.spec["ingressClassName"].as_str().filter(|class| !class.is_empty());
    field.or_else(|| ingress.annotation(LEGACY_CLASS))
}

/// Returns the one of [`ATTRIBUTES`] that the name of a `providerSpecific` property may stand for.
fn attribute_name(property: &str) -> String {
    let name = property.replace("cloudflare/", "cloudflare-");
    name.rsplit('/').next().unwrap_or_default().to_owned()
}

/// Returns the value of an attribute. If it is given in several spellings, the newest one wins.
fn property<'v>(properties: &'v [Value], attribute: &str) -> Option<&'v str> {
    let newest_first = ["cloudflare/", PREFIXES[0]];
    let rank = |property: &&Value| {
        let position = newest_first.iter().position(|prefix| text(property, "name").starts_with(prefix));
        position.unwrap_or(newest_first.len())
    };
    let matching = properties.iter().filter(|property| attribute_name(text(property, "name")) == attribute);
    Some(text(matching.min_by_key(rank)?, "value"))
}
