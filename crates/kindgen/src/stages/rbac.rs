//! Generates the RBAC manifests: the operator's ServiceAccount and roles, with a comment that explains each rule, and
//! ClusterRoles for users: one that extends the built-in `view` role, and one for writing, which an administrator binds.
//! Also the ServiceAccount for the job of a pull request.

use std::fmt::Write as _;

use serde_json::{Value, json};

use super::{File, origin_of_all};
use crate::project::Project;
use crate::table::{AccessRule, Alone, Lifecycle, Scope, Table};
use crate::yaml;

const RBAC: &str = "rbac.authorization.k8s.io";

pub(super) fn files(project: &Project) -> Vec<File> {
    let head = format!("# {}\n", origin_of_all());
    let file = |path: &str, text: String| File { path: format!("deploy/{path}"), text: head.clone() + &text };
    let name = &project.manager.name;
    let labels = json!({ format!("{RBAC}/aggregate-to-view"): "true" });
    let (view, edit) = (
        json!({ "name": format!("{name}-view"), "labels": labels }),
        json!({ "name": format!("{name}-edit") }),
    );
    vec![
        file("rbac/manager.yaml", account(project, name, &manager_rules(project))),
        file("rbac/view.yaml", role("ClusterRole", view, &view_rules(project))),
        file("rbac/edit.yaml", role("ClusterRole", edit, &edit_rules(project))),
        file("ingress/rbac.yaml", account(project, &format!("{name}-ingress"), &ingress_rules(project))),
        file("plan/rbac.yaml", job(project, &format!("{name}-plan"))),
    ]
}

/// A ServiceAccount for the commands that only read, as in the job of a pull request. It gets no Secret.
fn job(project: &Project, name: &str) -> String {
    let texts = |words: &str| words.split(' ').map(str::to_owned).collect();
    let rule = |why: &str, group: &str, resources: &str, verbs: &str| AccessRule {
        why: why.to_owned(),
        groups: vec![group.to_owned()],
        resources: texts(resources),
        names: Vec::new(),
        verbs: texts(verbs),
        alone: Alone::No,
    };
    let rules = [
        access(project, "List kflare resources".to_owned(), |_| true, &["list"]),
        rule(
            "Validate manifests with the cluster's CRDs",
            "apiextensions.k8s.io",
            "customresourcedefinitions",
            "get",
        ),
        rule("Find the operator's settings, and cloudflared", "apps", "deployments", "list"),
        rule(
            "Read the operator's records of its tunnels and kept objects",
            "coordination.k8s.io",
            "leases",
            "get",
        ),
        rule("Read the labels of namespaces, and the identity of the cluster", "", "namespaces", "get list"),
        rule("Read the code of Workers, and the content of records", "", "configmaps", "get"),
        rule("Find the backends of routes", "", "services", "list"),
        rule("Plan Ingresses", "networking.k8s.io", "ingressclasses ingresses", "get list"),
        rule(
            "Plan Gateways and their routes",
            "gateway.networking.k8s.io",
            "gatewayclasses gateways grpcroutes httproutes referencegrants",
            "get list",
        ),
        rule("Plan DNSPublishers", "externaldns.k8s.io", "dnsendpoints", "list"),
        rule(
            "For status and check: see whether backends are ready",
            "discovery.k8s.io",
            "endpointslices",
            "list",
        ),
        rule("For status and check: read the Warnings about routes", "events.k8s.io", "events", "list"),
    ];
    let account = json!({ "name": name, "namespace": project.manager.namespace });
    let binding = json!({
        "apiVersion": format!("{RBAC}/v1"),
        "kind": "ClusterRoleBinding",
        "metadata": { "name": name },
        "roleRef": { "apiGroup": RBAC, "kind": "ClusterRole", "name": name },
        "subjects": [{ "kind": "ServiceAccount", "name": name, "namespace": project.manager.namespace }],
    });
    [
        yaml::ordered(&json!({ "apiVersion": "v1", "kind": "ServiceAccount", "metadata": account }), ORDER),
        role("ClusterRole", json!({ "name": name }), &rules),
        yaml::ordered(&binding, ORDER),
    ]
    .join("---\n")
}

/// The rules of a ServiceAccount.
pub(super) struct Rules {
    /// The rules of its ClusterRole.
    pub(super) cluster: Vec<AccessRule>,
    /// The rules of its Role in the operator's namespace.
    pub(super) namespaced: Vec<AccessRule>,
}

/// The rules for running all controllers.
pub(super) fn manager_rules(project: &Project) -> Rules {
    let of = |rules: &[AccessRule]| -> Vec<AccessRule> {
        rules.iter().filter(|rule| rule.alone != Alone::Only).cloned().collect()
    };
    let mut cluster = own_kinds(project);
    cluster.extend(of(&project.manager.rules));
    Rules { cluster, namespaced: of(&project.manager.namespaced_rules) }
}

/// The rules for serving only Ingresses (`kflare run --controllers ingress,connector`).
pub(super) fn ingress_rules(project: &Project) -> Rules {
    let of = |rules: &[AccessRule]| -> Vec<AccessRule> {
        rules.iter().filter(|rule| rule.alone != Alone::No).cloned().collect()
    };
    Rules { cluster: of(&project.manager.rules), namespaced: of(&project.manager.namespaced_rules) }
}

/// A ServiceAccount with its roles.
fn account(project: &Project, name: &str, rules: &Rules) -> String {
    let namespace = project.manager.namespace.as_str();
    let subject = json!([{ "kind": "ServiceAccount", "name": name, "namespace": namespace }]);
    let binding = |kind: &str, role: &str, metadata: Value| {
        yaml::ordered(
            &json!({
                "apiVersion": format!("{RBAC}/v1"),
                "kind": kind,
                "metadata": metadata,
                "roleRef": { "apiGroup": RBAC, "kind": role, "name": name },
                "subjects": subject,
            }),
            ORDER,
        )
    };
    let account = json!({
        "apiVersion": "v1", "kind": "ServiceAccount", "metadata": { "name": name, "namespace": namespace },
    });
    let home = json!({ "name": name, "namespace": namespace });
    let own_namespace = json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": namespace } });
    [
        yaml::ordered(&own_namespace, ORDER),
        yaml::ordered(&account, ORDER),
        role("ClusterRole", json!({ "name": name }), &rules.cluster),
        binding("ClusterRoleBinding", "ClusterRole", json!({ "name": name })),
        role("Role", home.clone(), &rules.namespaced),
        binding("RoleBinding", "Role", home),
    ]
    .join("---\n")
}

const ORDER: &[&str] = &["apiVersion", "kind", "metadata", "roleRef", "subjects"];

fn own_kinds(project: &Project) -> Vec<AccessRule> {
    let with = |suffix: &str, which| {
        plurals(project, which).iter().map(|name| format!("{name}{suffix}")).collect::<Vec<_>>()
    };
    let rule = |why: &str, which, verbs: &[&str]| access(project, why.to_owned(), which, verbs);
    let all: fn(&Table) -> bool = |_| true;
    // Deleting a DNSPublisher deletes no record, so it has no finalizer.
    let with_finalizer: fn(&Table) -> bool = |table| table.lifecycle != Lifecycle::Publishing;
    let issues = project.kinds.iter().any(|kind| kind.table.issued.is_some());
    let issued = AccessRule {
        why: "Create Secrets for credentials that Cloudflare issues; delete the old one after a name change"
            .to_owned(),
        groups: vec![String::new()],
        resources: vec!["secrets".to_owned()],
        names: Vec::new(),
        verbs: vec!["create".to_owned(), "delete".to_owned()],
        alone: Alone::No,
    };
    let mut rules = vec![
        rule("Watch kflare resources", all, &["list", "watch"]),
        rule("Patch their finalizers, labels and annotations", with_finalizer, &["patch"]),
        AccessRule {
            resources: with("/status", all),
            ..rule("Update the status of kflare resources", all, &["patch"])
        },
        AccessRule {
            groups: vec!["apiextensions.k8s.io".to_owned()],
            resources: vec!["customresourcedefinitions".to_owned()],
            names: with(&format!(".{}", project.manager.group), with_finalizer),
            ..rule(
                "Keep the Cloudflare objects of resources that are deleted because their CRD is",
                all,
                &["get"],
            )
        },
    ];
    rules.extend(issues.then_some(issued));
    rules
}

pub(super) fn view_rules(project: &Project) -> Vec<AccessRule> {
    let why = "Let users with the view role read kflare resources".to_owned();
    vec![access(project, why, |_| true, &["get", "list", "watch"])]
}

// An account says which token is used for what: only administrators of the cluster write it.
pub(super) fn edit_rules(project: &Project) -> Vec<AccessRule> {
    let why =
        "Let the users of this role manage these kflare resources; the other kinds are for cluster admins"
            .to_owned();
    let verbs = ["get", "list", "watch", "create", "delete", "deletecollection", "patch", "update"];
    vec![access(
        project,
        why,
        |table| table.scope == Scope::Namespaced && table.restricted_to.is_none(),
        &verbs,
    )]
}

fn access(project: &Project, why: String, which: fn(&Table) -> bool, verbs: &[&str]) -> AccessRule {
    AccessRule {
        why,
        groups: vec![project.manager.group.clone()],
        resources: plurals(project, which),
        names: Vec::new(),
        verbs: verbs.iter().map(|verb| (*verb).to_owned()).collect(),
        alone: Alone::No,
    }
}

fn plurals(project: &Project, which: fn(&Table) -> bool) -> Vec<String> {
    project.kinds.iter().filter(|kind| which(&kind.table)).map(|kind| kind.table.plural.clone()).collect()
}

fn role(kind: &str, metadata: Value, rules: &[AccessRule]) -> String {
    let head = json!({ "apiVersion": format!("{RBAC}/v1"), "kind": kind, "metadata": metadata });
    yaml::ordered(&head, ORDER) + &commented("rules", rules)
}

/// Writes `rules` as the YAML list under `key`. It is built as text, because each rule has a comment.
pub(super) fn commented(key: &str, rules: &[AccessRule]) -> String {
    let mut text = format!("{key}:\n");
    for rule in rules {
        let _ = writeln!(text, "# {}", rule.why);
        let _ = writeln!(text, "- apiGroups: {}", list(&rule.groups));
        let _ = writeln!(text, "  resources: {}", list(&rule.resources));
        if !rule.names.is_empty() {
            let _ = writeln!(text, "  resourceNames: {}", list(&rule.names));
        }
        let _ = writeln!(text, "  verbs: {}", list(&rule.verbs));
    }
    text
}

fn list(items: &[String]) -> String {
    yaml::document(&serde_saphyr::FlowSeq(items)).trim_end().to_owned()
}
