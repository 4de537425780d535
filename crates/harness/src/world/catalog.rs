//! The Kubernetes resource types that scenarios can refer to: kflare's own kinds, and the built-in kinds used with
//! them.

use std::sync::LazyLock;

use kinds::table::Scope;

/// A Kubernetes resource type.
#[derive(Debug, PartialEq, Eq)]
pub struct ResourceType {
    /// As written in `kind:`.
    pub kind: String,
    /// As written in `apiVersion:`.
    pub api_version: &'static str,
    /// As written by people: `dnsrecord`.
    pub singular: String,
    /// Other words for it.
    words: Vec<String>,
    /// Its objects are in namespaces.
    pub namespaced: bool,
}

/// Built-in kinds and those of Gateway API: `apiVersion`, kind, words, namespaced.
const BUILT_IN: &[(&str, &str, &[&str], bool)] = &[
    ("v1", "Namespace", &["namespaces", "ns"], false),
    ("v1", "Secret", &["secrets"], true),
    ("v1", "ConfigMap", &["configmaps", "cm"], true),
    ("v1", "Service", &["services", "svc"], true),
    ("v1", "ServiceAccount", &["serviceaccounts", "sa"], true),
    ("events.k8s.io/v1", "Event", &["events", "ev"], true),
    ("coordination.k8s.io/v1", "Lease", &["leases"], true),
    ("networking.k8s.io/v1", "Ingress", &["ingresses", "ing"], true),
    ("networking.k8s.io/v1", "IngressClass", &["ingressclasses"], false),
    ("gateway.networking.k8s.io/v1", "GatewayClass", &["gatewayclasses", "gc"], false),
    ("gateway.networking.k8s.io/v1", "Gateway", &["gateways", "gtw"], true),
    ("gateway.networking.k8s.io/v1", "HTTPRoute", &["httproutes"], true),
    ("gateway.networking.k8s.io/v1", "GRPCRoute", &["grpcroutes"], true),
    ("gateway.networking.k8s.io/v1beta1", "ReferenceGrant", &["referencegrants", "refgrant"], true),
    ("externaldns.k8s.io/v1alpha1", "DNSEndpoint", &["dnsendpoints"], true),
    ("apps/v1", "Deployment", &["deployments", "deploy"], true),
    ("policy/v1", "PodDisruptionBudget", &["poddisruptionbudgets", "pdb"], true),
    ("rbac.authorization.k8s.io/v1", "Role", &["roles"], true),
    ("rbac.authorization.k8s.io/v1", "RoleBinding", &["rolebindings"], true),
    ("rbac.authorization.k8s.io/v1", "ClusterRole", &["clusterroles"], false),
    ("rbac.authorization.k8s.io/v1", "ClusterRoleBinding", &["clusterrolebindings"], false),
    (
        "apiextensions.k8s.io/v1",
        "CustomResourceDefinition",
        &["customresourcedefinitions", "crd", "crds"],
        false,
    ),
];

static ALL: LazyLock<Vec<ResourceType>> = LazyLock::new(|| {
    let ours = kinds::KINDS.iter().map(|kind| ResourceType {
        kind: kind.name.to_owned(),
        api_version: kinds::names::API_VERSION,
        singular: kind.singular.to_owned(),
        words: [kind.plural].iter().chain(kind.short_names).map(ToString::to_string).collect(),
        namespaced: kind.scope == Scope::Namespaced,
    });
    let built_in = BUILT_IN.iter().map(|(api_version, kind, words, namespaced)| ResourceType {
        kind: (*kind).to_owned(),
        api_version,
        singular: kind.to_lowercase(),
        words: words.iter().map(ToString::to_string).collect(),
        namespaced: *namespaced,
    });
    ours.chain(built_in).collect()
});

impl ResourceType {
    /// Every known kind.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        ALL.iter()
    }

    /// The kind by its singular, plural or short name, in any case.
    #[must_use]
    pub fn named(word: &str) -> Option<&'static Self> {
        let word = word.to_lowercase();
        Self::all().find(|resource| resource.singular == word || resource.words.contains(&word))
    }
}
