//! The format of `kinds/manager.toml`: the API group, shared reasons and the RBAC rules of the operator.

use serde::Deserialize;

/// What the manager is called and may do besides its own kinds: `kinds/manager.toml`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Manager {
    /// The API group.
    pub group: String,
    /// The served version.
    pub version: String,
    /// kubectl's categories of all kinds.
    pub categories: Vec<String>,
    /// Name of the ServiceAccount and prefix of the roles.
    pub name: String,
    /// Where it runs.
    pub namespace: String,
    /// Reasons that are no single kind's.
    pub reasons: SharedReasons,
    /// Rules for the whole cluster.
    pub rules: Vec<AccessRule>,
    /// Rules for its own namespace.
    pub namespaced_rules: Vec<AccessRule>,
}

/// Reasons that kinds have by what they are; the reference pages list them.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SharedReasons {
    /// Every kind has these.
    pub every: Vec<String>,
    /// The account's Secret gives these to all kinds below it.
    pub credentials: Vec<String>,
    /// Managed kinds have these.
    pub managed: Vec<String>,
    /// Kinds that can adopt an existing object have these.
    pub adoption: Vec<String>,
    /// Rule kinds have these.
    pub rules: Vec<String>,
    /// Kinds that others refer to have these.
    pub parents: Vec<String>,
}

/// One rule of a role.
#[derive(Clone, Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AccessRule {
    /// What it is for.
    pub why: String,
    /// API groups.
    pub groups: Vec<String>,
    /// Resources.
    pub resources: Vec<String>,
    /// The only objects, by name.
    #[serde(default)]
    pub names: Vec<String>,
    /// Verbs.
    pub verbs: Vec<String>,
    /// Whether it is there where Ingresses alone are served.
    #[serde(default)]
    pub alone: Alone,
}

/// Which of the two installations a rule is for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Alone {
    /// The whole of kflare.
    #[default]
    No,
    /// Both.
    Too,
    /// The one for Ingresses alone; the whole has it by a wider rule.
    Only,
}
