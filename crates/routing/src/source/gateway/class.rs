//! Determines whether kflare serves a Gateway, and through which tunnel.

use kinds::json::as_items;
use kinds::names::gateway::{CONTROLLER_PREFIX, PUBLISH_THROUGH, TUNNEL_LABEL};
use kinds::names::routing::{TUNNEL_DOMAIN, TUNNEL_KIND};
use kinds::{Key, Resource, names};
use model::resources::account_kind;
use serde_json::{Value, json};

use super::conditions::Problem;
use super::objects::{GATEWAY, GATEWAY_CLASS, text};
use crate::source::Topology;
use crate::types::{Selection, is_frozen};

/// What kflare does for a Gateway.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mode {
    Native,
    Published,
    Foreign,
}

/// The tunnel that a class asks for.
enum Parameters {
    Default,
    Tunnel(Key),
    /// One tunnel for each Gateway, in this CloudflareAccount.
    Account(Key),
}

pub(super) fn controller(class: &Resource) -> &str {
    text(&class.spec, "controllerName", "")
}

pub(super) fn is_ours(class: &Resource, topology: &Topology) -> bool {
    topology.settings.gateway_controller.as_deref() == Some(controller(class))
}

/// The class in a Gateway's spec.
pub(super) fn own_class<'t>(gateway: &Resource, topology: &'t Topology) -> Option<&'t Resource> {
    topology.get(GATEWAY_CLASS, Key::new("", text(&gateway.spec, "gatewayClassName", "")))
}

fn publishing_class<'t>(gateway: &Resource, topology: &'t Topology) -> Option<&'t Resource> {
    topology.get(GATEWAY_CLASS, Key::new("", gateway.annotation(PUBLISH_THROUGH)?))
}

/// The class of kflare that chooses a Gateway's tunnel.
fn serving_class<'t>(gateway: &Resource, topology: &'t Topology) -> Option<&'t Resource> {
    let classes = [own_class(gateway, topology), publishing_class(gateway, topology)];
    classes.into_iter().flatten().find(|class| is_ours(class, topology))
}

pub(super) fn mode(gateway: &Resource, topology: &Topology) -> Mode {
    let is_of_another_installation =
        |class: &Resource| controller(class).starts_with(CONTROLLER_PREFIX) && !is_ours(class, topology);
    match gateway.annotation(PUBLISH_THROUGH) {
        _ if own_class(gateway, topology).is_some_and(|class| is_ours(class, topology)) => Mode::Native,
        Some(_) if !publishing_class(gateway, topology).is_some_and(is_of_another_installation) => {
            Mode::Published
        }
        _ => Mode::Foreign,
    }
}

/// Whether this or another installation of kflare serves or publishes a Gateway.
pub(crate) fn is_of_any_installation(gateway: &Resource, topology: &Topology) -> bool {
    let is_kflare =
        |class: &Resource| is_ours(class, topology) || controller(class).starts_with(CONTROLLER_PREFIX);
    gateway.annotation(PUBLISH_THROUGH).is_some() || own_class(gateway, topology).is_some_and(is_kflare)
}

/// The first address in a Gateway's status.
pub(super) fn address(gateway: &Resource) -> Option<&str> {
    gateway.status["addresses"][0]["value"].as_str()
}

/// That address, if it is a tunnel's.
pub(super) fn tunnel_address(gateway: &Resource) -> Option<&str> {
    address(gateway).filter(|address| address.ends_with(TUNNEL_DOMAIN))
}

fn parameters(class: &Resource, topology: &Topology) -> Result<Parameters, String> {
    let (reference, subject) =
        (&class.spec["parametersRef"], format_args!("GatewayClass {}", class.metadata.name));
    let [group, kind, namespace, name] =
        ["group", "kind", "namespace", "name"].map(|one| text(reference, one, ""));
    let (kind, key) = match (group, kind) {
        _ if reference.is_null() && (topology.has_default_tunnel || topology.is_incomplete) => {
            return Ok(Parameters::Default);
        }
        _ if reference.is_null() => {
            return Err(format!(
                "{subject} needs the default tunnel, which is not configured; set --cloudflare-tunnel-name, or set spec.parametersRef to a Tunnel or a CloudflareAccount"
            ));
        }
        (names::GROUP, TUNNEL_KIND) if !namespace.is_empty() => (TUNNEL_KIND, Key::new(namespace, name)),
        (names::GROUP, kind) if kind == account_kind() => (account_kind(), Key::new("", name)),
        _ => {
            return Err(format!(
                "spec.parametersRef of {subject} must have group {}, and either kind Tunnel with a namespace or kind CloudflareAccount",
                names::GROUP
            ));
        }
    };
    if topology.parameters.as_ref().is_some_and(|all| !all.contains_key(&(kind, key.clone()))) {
        return Err(format!(
            "spec.parametersRef of {subject} references {kind} {key}, which does not exist; create it, and check that --controllers includes resources and that kflare watches it"
        ));
    }
    Ok(if kind == TUNNEL_KIND { Parameters::Tunnel(key) } else { Parameters::Account(key) })
}

/// The reason why a class of kflare is not accepted.
pub(super) fn class_problem(class: &Resource, topology: &Topology) -> Option<Problem> {
    parameters(class, topology).err().map(|why| Problem("InvalidParameters", why))
}

/// The reason why a native Gateway is not accepted, other than its listeners.
pub(super) fn gateway_problem(gateway: &Resource, topology: &Topology) -> Option<Problem> {
    if !gateway.spec["infrastructure"]["parametersRef"].is_null() {
        let why = "is not supported; remove it, and choose the tunnel in the GatewayClass";
        return Some(Problem(
            "InvalidParameters",
            format!("spec.infrastructure.parametersRef of Gateway {} {why}", gateway.key()),
        ));
    }
    if !as_items(&gateway.spec["addresses"]).is_empty() {
        let why = "is not supported, because Cloudflare assigns a tunnel's address; remove it";
        return Some(Problem(
            "UnsupportedAddress",
            format!("spec.addresses of Gateway {} {why}", gateway.key()),
        ));
    }
    class_problem(own_class(gateway, topology)?, topology)
}

/// Selects the tunnel of a Gateway, even of one that is being deleted.
pub(super) fn select(gateway: &Resource, topology: &Topology) -> Selection {
    match mode(gateway, topology) {
        Mode::Foreign if own_class(gateway, topology).is_none() => Selection::ClassMissing,
        Mode::Foreign => Selection::Foreign,
        Mode::Native if let Some(Problem(_, why)) = gateway_problem(gateway, topology) => {
            Selection::NoTunnel(why)
        }
        Mode::Native | Mode::Published => tunnel_of(gateway, topology),
    }
}

fn tunnel_of(gateway: &Resource, topology: &Topology) -> Selection {
    match serving_class(gateway, topology).map(|class| parameters(class, topology)) {
        None => Selection::NoTunnel(format!(
            "annotation {PUBLISH_THROUGH} is {:?}, which is not a GatewayClass of kflare; correct the name, or create the class",
            gateway.annotation(PUBLISH_THROUGH).unwrap_or_default()
        )),
        Some(Err(why)) => Selection::NoTunnel(why),
        Some(Ok(Parameters::Default)) => Selection::DefaultTunnel,
        Some(Ok(Parameters::Tunnel(key))) => Selection::Tunnel(key),
        Some(Ok(Parameters::Account(_))) => own_tunnel(gateway, topology),
    }
}

/// Selects the Tunnel that kflare created for a Gateway. One that was restored from a backup has another UID.
fn own_tunnel(gateway: &Resource, topology: &Topology) -> Selection {
    let key = gateway.key();
    let Some(all) = &topology.parameters else { return Selection::Tunnel(key) };
    let Some(tunnel) = all.get(&(TUNNEL_KIND, key.clone())) else { return Selection::Pending };
    match tunnel.labels.get(TUNNEL_LABEL) {
        None => Selection::NoTunnel(format!(
            "Tunnel {key} already exists and was not created for this Gateway; rename the Gateway, or reference that Tunnel in a GatewayClass"
        )),
        // Routes would block the deletion of the Tunnel of an earlier Gateway with this name.
        Some(uid) if *uid != gateway.metadata.uid && tunnel.deletion_timestamp.is_some() => {
            Selection::Pending
        }
        Some(_) => Selection::Tunnel(key),
    }
}

/// The tunnels that classes and Gateways use.
pub(super) fn tunnels(topology: &Topology, any_controller: bool) -> Vec<Selection> {
    let classes = topology.all(GATEWAY_CLASS).filter(|class| any_controller || is_ours(class, topology));
    let named = classes.filter_map(|class| match parameters(class, topology) {
        Ok(Parameters::Tunnel(key)) => Some(Selection::Tunnel(key)),
        _ => None,
    });
    let of_gateway = |gateway| {
        if any_controller && mode(gateway, topology) == Mode::Foreign && is_of_kflare(gateway) {
            own_tunnel(gateway, topology)
        } else {
            tunnel_of(gateway, topology)
        }
    };
    named.chain(topology.all(GATEWAY).map(of_gateway)).collect()
}

/// Whether any installation of kflare serves a Gateway.
fn is_of_kflare(gateway: &Resource) -> bool {
    gateway.metadata.finalizers.iter().any(|name| name.starts_with(CONTROLLER_PREFIX))
}

fn owner_reference(gateway: &Resource) -> Value {
    let kinds::resource::Meta { name, uid, .. } = &gateway.metadata;
    json!({ "apiVersion": GATEWAY.api_version, "kind": GATEWAY.kind, "name": name, "uid": uid, "controller": true })
}

/// The patch that ties a Gateway's Tunnel to it again after both were restored from a backup, so that it is deleted with it.
pub(crate) fn restored_tunnel(gateway: &Resource, topology: &Topology) -> Option<Value> {
    let (uid, tunnel) =
        (&gateway.metadata.uid, topology.parameters.as_ref()?.get(&(TUNNEL_KIND, gateway.key()))?);
    let is_restored = tunnel.labels.get(TUNNEL_LABEL)? != uid
        && matches!(parameters(serving_class(gateway, topology)?, topology), Ok(Parameters::Account(_)))
        && tunnel.deletion_timestamp.is_none()
        && !gateway.is_deleting()
        && !is_frozen(|key| gateway.annotation(key));
    is_restored.then(|| json!({ "metadata": { "labels": { TUNNEL_LABEL: uid }, "ownerReferences": [owner_reference(gateway)] } }))
}

/// Makes the manifest of a Gateway's Tunnel adopt the tunnel with this ID, or create another if that has been deleted.
pub fn adopt_retained(manifest: &mut Value, id: &str) {
    manifest["metadata"]["annotations"] =
        json!({ names::ADOPT_ID: id, names::ADOPTION_POLICY: "adopt-or-create" });
}

/// The Tunnel to create for a Gateway whose class references a CloudflareAccount, unless it exists.
#[must_use]
pub fn tunnel_manifest(gateway: &Resource, topology: &Topology) -> Option<Value> {
    let Ok(Parameters::Account(account)) = parameters(serving_class(gateway, topology)?, topology) else {
        return None;
    };
    let (all, uid) = (topology.parameters.as_ref()?, &gateway.metadata.uid);
    if all.contains_key(&(TUNNEL_KIND, gateway.key()))
        || select(gateway, topology) != Selection::Pending
        || gateway.is_deleting()
        || is_frozen(|key| gateway.annotation(key))
    {
        return None;
    }
    // The account matches --watch-selector, so its labels make the Tunnel match too.
    let mut labels = all.get(&(account_kind(), account.clone()))?.labels.clone();
    labels.retain(|_, _| topology.scope.has_selector);
    labels.insert(TUNNEL_LABEL.to_owned(), uid.clone());
    let Key { namespace, name } = gateway.key();
    let owner = owner_reference(gateway);
    Some(json!({
        "apiVersion": names::API_VERSION,
        "kind": TUNNEL_KIND,
        "metadata": { "namespace": namespace, "name": name, "labels": labels, "ownerReferences": [owner] },
        "spec": {
            "name": format!("{namespace}.{name}"),
            "accountRef": { "name": account.name },
            // A certificate's Secret often has the Gateway's own name.
            "credentialsSecretRef": { "name": format!("{name}-tunnel-token") },
        },
    }))
}
