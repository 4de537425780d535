//! Checks least privilege by comparing the generated RBAC roles with the requests in the audit logs. A permission that
//! no request used is reported as unnecessary.

use std::collections::{BTreeMap, BTreeSet};

use anyhow::Context;
use serde::Deserialize;

use super::audit::Use;

/// The permissions that no scenario in real time can use.
const USED_ELSEWHERE: [&str; 2] = [
    // For the commands in the operator's Pod, which `testing/kube-apiserver/run --quick-start` runs.
    "list events.events.k8s.io",
    // For a changed tunnel name, which needs a restart with other flags.
    "delete deployments.apps controlled-cloudflared-connector-interim in kflare-system",
];

/// The roles name the CRD of every kind, because each deletion reads that of its own kind.
const CRDS: &str = "customresourcedefinitions";

/// One permission of a role.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Grant {
    /// Empty for a ClusterRole.
    namespace: String,
    group: String,
    resource: String,
    /// Empty for all.
    name: String,
    verb: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Role {
    kind: String,
    metadata: Metadata,
    #[serde(default)]
    rules: Vec<RoleRule>,
}

#[derive(Deserialize)]
struct Metadata {
    #[serde(default)]
    namespace: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct RoleRule {
    api_groups: Vec<String>,
    resources: Vec<String>,
    #[serde(default)]
    resource_names: Vec<String>,
    verbs: Vec<String>,
}

/// Everything that the roles of a manifest grant.
pub(super) fn grants(roles: &str) -> anyhow::Result<BTreeSet<Grant>> {
    let roles: Vec<Role> = serde_saphyr::from_multiple(roles).context("the roles cannot be read")?;
    let mut grants = BTreeSet::new();
    for role in roles.iter().filter(|role| matches!(role.kind.as_str(), "Role" | "ClusterRole")) {
        for rule in &role.rules {
            grants.extend(rule.grants(&role.metadata.namespace));
        }
    }
    Ok(grants)
}

impl RoleRule {
    fn grants(&self, namespace: &str) -> Vec<Grant> {
        let every = vec![String::new()];
        let names = if self.resource_names.is_empty() { &every } else { &self.resource_names };
        let mut grants = Vec::new();
        for group in &self.api_groups {
            for resource in &self.resources {
                for name in names {
                    grants.extend(self.verbs.iter().map(|verb| Grant {
                        namespace: namespace.to_owned(),
                        group: group.clone(),
                        resource: resource.clone(),
                        name: name.clone(),
                        verb: verb.clone(),
                    }));
                }
            }
        }
        grants
    }
}

impl Grant {
    /// True when the request needs this permission or one like it.
    fn allows(&self, used: &Use) -> bool {
        // To its own namespace, a role says "namespaces" with the name; the request has it as both.
        let namespace = self.namespace.is_empty() || self.namespace == used.namespace;
        namespace
            && self.group == used.group
            && self.resource == used.resource
            && self.verb == used.verb
            && (self.name.is_empty() || self.name == used.name)
    }

    /// As people read it.
    fn text(&self) -> String {
        let group = if self.group.is_empty() { String::new() } else { format!(".{}", self.group) };
        let name = if self.name.is_empty() { String::new() } else { format!(" {}", self.name) };
        let place = if self.namespace.is_empty() { String::new() } else { format!(" in {}", self.namespace) };
        format!("{} {}{group}{name}{place}", self.verb, self.resource)
    }
}

/// What was granted and never used, and what was used without a grant of these roles.
pub(super) fn compare(grants: &BTreeSet<Grant>, uses: &BTreeSet<Use>) -> (Vec<String>, Vec<String>) {
    let is_used = |grant: &Grant| {
        let mut wanted = grant.clone();
        if wanted.resource == CRDS {
            wanted.name.clear();
        }
        USED_ELSEWHERE.contains(&grant.text().as_str()) || uses.iter().any(|used| wanted.allows(used))
    };
    let unused = grants.iter().filter(|grant| !is_used(grant));
    let ungranted = uses.iter().filter(|used| !grants.iter().any(|grant| grant.allows(used)));
    (unused.map(Grant::text).collect(), ungranted.map(|used| format!("{used:?}")).collect())
}

/// What was used, a line for each verb and resource, with the namespaces. Lists and watches of all have none.
pub(super) fn used(uses: &BTreeSet<Use>) -> Vec<String> {
    let mut lines: BTreeMap<String, BTreeSet<&str>> = BTreeMap::new();
    for used in uses {
        let group = if used.group.is_empty() { String::new() } else { format!(".{}", used.group) };
        let namespaces = lines.entry(format!("{} {}{group}", used.verb, used.resource)).or_default();
        namespaces.extend(Some(used.namespace.as_str()).filter(|namespace| !namespace.is_empty()));
    }
    let line = |(what, namespaces): (String, BTreeSet<&str>)| match namespaces.is_empty() {
        true => what,
        false => format!("{what} in {}", namespaces.into_iter().collect::<Vec<_>>().join(", ")),
    };
    lines.into_iter().map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const ROLES: &str = "
kind: ClusterRole
metadata: {name: kflare}
rules:
- {apiGroups: [kflare.dev], resources: [zones, zones/status], verbs: [patch]}
---
kind: Role
metadata: {name: kflare, namespace: kflare-system}
rules:
- {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [one], verbs: [get]}
";

    fn used(verb: &str, group: &str, resource: &str, namespace: &str, name: &str) -> Use {
        let [verb, group, resource, namespace, name] =
            [verb, group, resource, namespace, name].map(str::to_owned);
        Use { verb, group, resource, namespace, name }
    }

    #[test]
    fn an_excuse_covers_no_other_verb() {
        let roles = "
kind: ClusterRole
metadata: {name: kflare}
rules:
- {apiGroups: [events.k8s.io], resources: [events], verbs: [list, watch]}
- {apiGroups: [x], resources: [customresourcedefinitions], resourceNames: [a, b], verbs: [get, patch]}
";
        let uses = [used("get", "x", CRDS, "", "a")].into();
        let expected = [
            "watch events.events.k8s.io",
            "patch customresourcedefinitions.x a",
            "patch customresourcedefinitions.x b",
        ];
        assert_eq!(compare(&grants(roles).unwrap(), &uses).0, expected);
    }

    #[test]
    fn what_nothing_used_and_what_nothing_grants_is_named() {
        let grants = grants(ROLES).unwrap();
        let uses = [
            used("patch", "kflare.dev", "zones", "apps", "a"),
            used("get", "coordination.k8s.io", "leases", "kflare-system", "other"),
        ];
        let (unused, ungranted) = compare(&grants, &uses.into());
        assert_eq!(
            unused,
            ["patch zones/status.kflare.dev", "get leases.coordination.k8s.io one in kflare-system"]
        );
        assert_eq!(ungranted.len(), 1);
        let uses = [
            used("patch", "kflare.dev", "zones", "apps", "a"),
            used("patch", "kflare.dev", "zones", "default", "b"),
            used("list", "", "secrets", "", ""),
        ];
        assert_eq!(super::used(&uses.into()), ["list secrets", "patch zones.kflare.dev in apps, default"]);
    }
}
