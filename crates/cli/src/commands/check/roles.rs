//! Asks the API server whether the operator's service account may do what its controllers need.
//!
//! A SubjectAccessReview stores nothing, and unlike a reading of the roles it covers every authorizer.

use std::collections::{BTreeMap, BTreeSet};

use futures::{StreamExt, TryStreamExt};
use k8s_openapi::api::authorization::v1::{ResourceAttributes, SubjectAccessReview, SubjectAccessReviewSpec};
use kinds::table::{Lifecycle, Scope};
use kinds::{Kind, names};
use kube::Api;
use kube::api::PostParams;
use model::message::listed;
use model::resources::account_kind;
use routing::publisher::sources;
use routing::source::RouteSource;

use super::report::{Report, Verdict};
use super::{Check, Resources};
use crate::cluster::{ClusterError, Installation, crds, timed_request};
use crate::flags::controllers::Controller;

/// Enough to finish a few hundred reviews in seconds on a distant cluster.
const CONCURRENT_REVIEWS: usize = 16;

const GATEWAYS: &str = names::gateway::GROUP;
const NETWORKING: &str = "networking.k8s.io";

impl Check {
    pub(super) async fn roles(&self, report: &mut Report, installed: &[&Kind], resources: &Resources) {
        let pod = self.operator().deployment.as_ref().and_then(|it| it.spec.as_ref()?.template.spec.as_ref());
        let Some(name) = pod.map(|it| it.service_account_name.as_deref().unwrap_or("default")) else {
            return;
        };
        let subject = format!("ServiceAccount {}/{name}", self.operator().lease.namespace);
        let needed = needed(self.operator(), installed, resources, &self.namespaces_with_logins());
        let reviews = futures::stream::iter(&needed).map(|right| self.is_allowed(name, right));
        let allowed: Vec<bool> = match reviews.buffered(CONCURRENT_REVIEWS).try_collect().await {
            Ok(allowed) => allowed,
            Err(error) => {
                return report.add(
                    Verdict::Skipped,
                    "Roles",
                    format!("cannot ask what {subject} may do: {error}"),
                );
            }
        };
        let mut denied: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
        for (right, _) in needed.iter().zip(allowed).filter(|(_, is_allowed)| !is_allowed) {
            let place = if right.namespace.is_empty() { "" } else { " in " };
            denied
                .entry(format!("{}{place}{}", right.resource, right.namespace))
                .or_default()
                .insert(right.verb);
        }
        if denied.is_empty() {
            return report.add(Verdict::Passed, "Roles", format!("{subject} has the rights that it needs"));
        }
        let denied =
            denied.into_iter().map(|(what, verbs)| format!("{} {what}", Vec::from_iter(verbs).join("/")));
        let fix = "upgrade the chart with rbac.create=true, or apply this version's roles in deploy/";
        report.add(
            Verdict::Failed,
            "Roles",
            format!("{subject} may not {}; {fix}", listed(&Vec::from_iter(denied))),
        );
    }

    /// Only there does the operator create applications.
    fn namespaces_with_logins(&self) -> BTreeSet<String> {
        let objects = self.snapshot.objects.iter();
        let with_login = objects.filter(|((kind, _), object)| match RouteSource::of(kind) {
            Some(_) => object.annotation(names::LOGIN).is_some(),
            None => names::is_login(object),
        });
        with_login.map(|((_, key), _)| key.namespace.to_string()).collect()
    }

    async fn is_allowed(&self, account: &str, right: &Right) -> Result<bool, ClusterError> {
        let namespace = &self.operator().lease.namespace;
        let groups = ["authenticated", "serviceaccounts", &format!("serviceaccounts:{namespace}")];
        let mut path = right.resource.split('/').map(str::to_owned);
        let spec = SubjectAccessReviewSpec {
            user: Some(format!("system:serviceaccount:{namespace}:{account}")),
            groups: Some(groups.map(|it| format!("system:{it}")).into()),
            resource_attributes: Some(ResourceAttributes {
                group: Some(right.group.to_owned()),
                resource: path.next(),
                subresource: path.next(),
                verb: Some(right.verb.to_owned()),
                namespace: Some(right.namespace.clone()),
                name: Some(right.name.clone()),
                ..Default::default()
            }),
            ..Default::default()
        };
        let (api, review) =
            (Api::all(self.client.clone()), SubjectAccessReview { spec, ..Default::default() });
        let review = timed_request(
            &self.server,
            "subjectaccessreviews".to_owned(),
            api.create(&PostParams::default(), &review),
        )
        .await?;
        Ok(review.status.is_some_and(|it| it.allowed))
    }
}

/// An empty namespace or name stands for all.
struct Right {
    group: &'static str,
    resource: String,
    name: String,
    verb: &'static str,
    namespace: String,
}

/// The group and plural of each kind whose objects a DNSPublisher or a DNSRecord reads.
fn source_kinds(resources: &Resources) -> BTreeSet<(&'static str, String)> {
    let used = resources.values().flat_map(|(kind, it)| sources::uses(kind, it));
    used.filter_map(|it| routing::publisher::source_kinds::kind(it.0))
        .map(|of| (of.api_version.rsplit_once('/').map_or("", |it| it.0), of.plural.to_lowercase()))
        .collect()
}

fn needed(
    operator: &Installation,
    installed: &[&Kind],
    resources: &Resources,
    logins: &BTreeSet<String>,
) -> Vec<Right> {
    let Installation { config, lease, controllers, .. } = operator;
    let (cluster, own) = (&BTreeSet::from([String::new()]), &BTreeSet::from([lease.namespace.to_string()]));
    let [watched, secrets] =
        [&config.scope.namespaces, config.scope.for_secrets(&config.settings.secret_namespaces)]
            .map(|it| if it.is_empty() { cluster } else { it });
    let mut rights = Vec::new();
    let mut add = |group, resource: &str, name: &str, verbs: &'static str, namespaces: &BTreeSet<String>| {
        for verb in verbs.split_whitespace() {
            let right = |namespace| Right {
                group,
                resource: resource.to_owned(),
                name: name.to_owned(),
                verb,
                namespace,
            };
            rights.extend(namespaces.iter().cloned().map(right));
        }
    };
    let unless_observing = |verbs| if config.settings.observes_only { "" } else { verbs };
    add("coordination.k8s.io", "leases", &lease.name, "get update", own);
    add("coordination.k8s.io", "leases", "", "create", own);
    add("events.k8s.io", "events", "", "create", watched);
    for kind in installed {
        let place = if kind.scope == Scope::Cluster { cluster } else { watched };
        add(names::GROUP, kind.plural, "", "list", place);
        if kind.name == account_kind() || resources.keys().any(|(name, _)| *name == kind.name) {
            let verbs = if kind.lifecycle == Lifecycle::Publishing { "watch" } else { "watch patch" };
            add(names::GROUP, kind.plural, "", verbs, place);
            add(names::GROUP, &format!("{}/status", kind.plural), "", "patch", place);
        }
    }
    if controllers.contains(&Controller::Resources) {
        add("", "secrets", "", "get list watch create patch", secrets);
        add("", "configmaps", "", "get list watch", watched);
        add("", "namespaces", "", "list watch", cluster);
        let crd = crds::name(kinds::KINDS[0]);
        add("apiextensions.k8s.io", "customresourcedefinitions", &crd, "get", cluster);
        if controllers.contains(&Controller::Ingress) {
            add(names::GROUP, "accessapplications", "", unless_observing("create delete"), logins);
        }
    }
    for (group, plural) in source_kinds(resources) {
        add(group, &plural, "", "list watch", watched);
    }
    let tunnels = resources.keys().filter(|(kind, _)| *kind == names::routing::TUNNEL_KIND);
    // cloudflared needs a Secret, so it runs nowhere else.
    let tunnels = tunnels.filter(|(_, key)| config.settings.allows_secrets_in(&key.namespace));
    let tunnels = &BTreeSet::from_iter(tunnels.map(|(_, key)| key.namespace.to_string()));
    let routing = [
        (Controller::Ingress, NETWORKING, "ingressclasses", cluster, "list watch", ""),
        (Controller::Ingress, NETWORKING, "ingresses", watched, "list watch", "patch"),
        (Controller::Ingress, NETWORKING, "ingresses/status", watched, "", "patch"),
        (Controller::Ingress, "", "services", watched, "list watch", ""),
        (Controller::Connector, "apps", "deployments", own, "list watch", "create patch"),
        (Controller::Connector, "", "secrets", own, "", "create"),
        (Controller::Connector, "apps", "deployments", tunnels, "list watch", "create patch"),
        (Controller::Gateway, GATEWAYS, "gatewayclasses", cluster, "list watch", ""),
        (Controller::Gateway, GATEWAYS, "gatewayclasses/status", cluster, "", "patch"),
        (Controller::Gateway, GATEWAYS, "gateways", watched, "list watch", "patch"),
        (Controller::Gateway, GATEWAYS, "gateways/status", watched, "", "patch"),
        (Controller::Gateway, GATEWAYS, "httproutes", watched, "list watch", "patch"),
        (Controller::Gateway, GATEWAYS, "httproutes/status", watched, "", "patch"),
        (Controller::Gateway, GATEWAYS, "referencegrants", watched, "list watch", ""),
    ];
    for (_, group, resource, place, reads, writes) in routing.iter().filter(|it| controllers.contains(&it.0))
    {
        add(group, resource, "", reads, place);
        add(group, resource, "", unless_observing(writes), place);
    }
    rights
}
