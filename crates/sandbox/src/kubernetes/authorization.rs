//! Decides by RBAC about the requests that impersonate a user, as with `kubectl --as`. All others are an administrator's.
//!
//! A binding must name the user or ServiceAccount itself. Groups and aggregated roles are not simulated, and no role is built in.

use serde_json::Value;

use super::ApiServer;
use super::service::Call;
use super::status::{Reason, Status};

/// What a request asks for.
struct Attributes<'c> {
    verb: &'static str,
    group: &'c str,
    /// With its subresource, as in `tunnels/status`.
    resource: String,
    namespace: &'c str,
    name: &'c str,
}

impl<'c> Attributes<'c> {
    /// Returns `None` for a path that names no resource, such as discovery. Every user may read those.
    fn of(call: &'c Call) -> Option<Self> {
        let segments = Vec::from_iter(call.path.split('/').filter(|segment| !segment.is_empty()));
        let (group, rest) = match segments.as_slice() {
            ["api", _, rest @ ..] => ("", rest),
            ["apis", group, _, rest @ ..] => (*group, rest),
            _ => return None,
        };
        let (namespace, rest) = match rest {
            ["namespaces", namespace, rest @ ..] if !rest.is_empty() => (*namespace, rest),
            _ => ("", rest),
        };
        let (resource, name) = match rest {
            [] => return None,
            [resource] => ((*resource).to_owned(), ""),
            [resource, name] => ((*resource).to_owned(), *name),
            [resource, name, subresource, ..] => (format!("{resource}/{subresource}"), *name),
        };
        let verb = match (call.method.as_str(), name) {
            _ if call.is_watch() => "watch",
            ("POST", _) => "create",
            ("PUT", _) => "update",
            ("PATCH", _) => "patch",
            ("DELETE", "") => "deletecollection",
            ("DELETE", _) => "delete",
            (_, "") => "list",
            _ => "get",
        };
        Some(Self { verb, group, resource, namespace, name })
    }

    fn is_allowed_by(&self, rule: &Value) -> bool {
        let has =
            |list: &str, wanted: &str| items(&rule[list]).iter().any(|item| item == wanted || item == "*");
        has("verbs", self.verb)
            && has("apiGroups", self.group)
            && has("resources", &self.resource)
            && (items(&rule["resourceNames"]).is_empty() || has("resourceNames", self.name))
    }
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

fn is_subject(subject: &Value, user: &str) -> bool {
    let text = |field: &str| subject[field].as_str().unwrap_or_default();
    match text("kind") {
        "ServiceAccount" => user == format!("system:serviceaccount:{}:{}", text("namespace"), text("name")),
        kind => kind == "User" && text("name") == user,
    }
}

/// Returns the answer to a request that no role allows this user.
pub(super) fn refusal(server: &ApiServer, user: &str, call: &Call) -> Option<Status> {
    let asked = Attributes::of(call)?;
    let mut bindings = server.list("RoleBinding");
    bindings.retain(|binding| binding["metadata"]["namespace"] == asked.namespace);
    bindings.extend(server.list("ClusterRoleBinding"));
    bindings.retain(|binding| items(&binding["subjects"]).iter().any(|subject| is_subject(subject, user)));
    let role = |binding: &Value| {
        let reference = &binding["roleRef"];
        server.get(reference["kind"].as_str()?, Some(asked.namespace), reference["name"].as_str()?)
    };
    if bindings
        .iter()
        .filter_map(role)
        .any(|role| items(&role["rules"]).iter().any(|rule| asked.is_allowed_by(rule)))
    {
        return None;
    }
    let Attributes { verb, group, resource, namespace, name } = asked;
    let object = if name.is_empty() { resource.clone() } else { format!("{resource} {name:?}") };
    let place = match namespace {
        "" => "at the cluster scope".to_owned(),
        _ => format!("in the namespace {namespace:?}"),
    };
    let message = format!(
        "{object} is forbidden: User {user:?} cannot {verb} resource {resource:?} in API group {group:?} {place}"
    );
    Some(Status::new(Reason::Forbidden, message))
}
