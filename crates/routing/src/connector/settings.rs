//! The user's settings for a cloudflared connector, and the object names, labels and owner derived from them.

use kinds::Key;
use kinds::names::{self, connector as key};
use model::Lookup;
use serde_json::{Value, json};

use super::customization::Customization;
use super::hold::Hold;

/// The longest Deployment name that leaves room for the hyphen and 10-character hash in its ReplicaSets' names.
const NAME_MAX: usize = 253 - 11;

/// A connector's configuration, taken from command-line flags or from a Tunnel resource.
#[derive(Clone, Debug, PartialEq)]
pub struct ConnectorSettings {
    /// The tunnel that the connector serves.
    pub location: Location,
    /// The cloudflared container image. With `None`, an existing connector keeps its image and a new one gets the
    /// default.
    pub image: Option<String>,
    /// The image pull policy.
    pub pull_policy: String,
    /// The protocol that cloudflared uses to connect to Cloudflare.
    pub protocol: String,
    /// Extra cloudflared arguments, inserted after `tunnel`.
    pub extra_args: Vec<String>,
    /// The replica count.
    pub replicas: Replicas,
    /// The parsed customization file, if any.
    pub customization: Option<Customization>,
    /// Whether kflare writes the tunnel's rules for routes, which include the rules that reject `..`.
    pub serves_routes: bool,
    /// Whether a connector is behind the tunnel's configuration. With `None`, the Deployment keeps what it records.
    pub is_lagging: Option<bool>,
}

/// The tunnel that a connector serves, which determines the namespace and names of its objects.
#[derive(Clone, Debug, PartialEq)]
pub enum Location {
    /// The default tunnel. Object names and Pods match those of STRRL's ingress controller.
    Flags {
        /// The namespace of the connector's objects.
        namespace: String,
        /// The controller's own Deployment, if the flags name one. The connector is garbage-collected with it.
        owner: Option<Lookup<Owner>>,
    },
    /// The default tunnel, while the objects of [`Self::Flags`] still serve the previous one.
    Interim {
        /// The namespace of the connector's objects.
        namespace: String,
        /// The same owner as theirs.
        owner: Option<Lookup<Owner>>,
    },
    /// The tunnel of a Tunnel resource. The connector runs in that resource's namespace.
    Tunnel {
        /// The Tunnel's namespace and name.
        tunnel: Key,
        /// The Tunnel's `metadata.uid`.
        uid: String,
        /// The [owner reference](model::namespace_owner) to the Tunnel's Namespace.
        namespace: Option<Value>,
        /// The Cloudflare tunnel ID.
        id: String,
    },
}

impl Location {
    /// Returns the namespace and name that a new connector's Deployment gets.
    #[must_use]
    pub fn deployment(&self) -> Key {
        match self {
            Self::Flags { namespace, .. } => Key::new(namespace.clone(), key::DEPLOYMENT),
            Self::Interim { namespace, .. } => Key::new(namespace.clone(), key::INTERIM_DEPLOYMENT),
            Self::Tunnel { tunnel, .. } => {
                Key::new(tunnel.namespace.clone(), format!("{}{}", tunnel.name, key::SUFFIX))
            }
        }
    }

    /// Returns whether a Deployment in the connector's namespace is the connector. That of the default tunnel can have any
    /// name if it has the label.
    pub fn is_connector(&self, deployment: &Value) -> bool {
        let metadata = &deployment["metadata"];
        let has_label = metadata["labels"][key::CONNECTOR_LABEL] == key::DEPLOYMENT;
        metadata["name"] == *self.deployment().name || (has_label && matches!(self, Self::Flags { .. }))
    }
}

/// The Deployment that owns the default tunnel's connector objects.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Owner {
    /// The Deployment's name.
    pub name: String,
    /// The Deployment's `metadata.uid`.
    pub uid: String,
}

/// The source of a connector's replica count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replicas {
    /// A fixed count. kflare reverts changes by others.
    Fixed(u32),
    /// The count is managed outside kflare, for example by an autoscaler.
    External,
}

/// The names, labels and owner reference of a connector's objects.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout {
    pub(super) namespace: String,
    pub(super) deployment: String,
    pub(super) secret: String,
    /// The key of the token in the Secret.
    pub(super) token_key: &'static str,
    pub(super) container: &'static str,
    /// The key and value of the label that identifies an object as managed by kflare.
    pub proof: (&'static str, String),
    /// The labels that select the Pods.
    pub(super) selector: Value,
    /// The name that STRRL's ingress controller sets in the Pod template. Omitting it would roll the Pods.
    pub(super) template_name: Option<&'static str>,
    pub(super) owners: Vec<Value>,
    /// Whether to build the objects as STRRL's ingress controller does, without a PodDisruptionBudget.
    pub(super) plain: bool,
}

impl Layout {
    pub fn of(location: &Location) -> Result<Self, Hold> {
        match location {
            Location::Flags { namespace, owner } => Ok(Self {
                namespace: namespace.clone(),
                deployment: key::DEPLOYMENT.to_owned(),
                secret: key::SECRET.to_owned(),
                token_key: key::TOKEN_KEY,
                container: key::DEPLOYMENT,
                proof: (key::CONNECTOR_LABEL, key::DEPLOYMENT.to_owned()),
                selector: json!({ key::APP_LABEL: key::DEPLOYMENT, key::CONNECTOR_LABEL: key::DEPLOYMENT }),
                template_name: Some(key::DEPLOYMENT),
                owners: owner.iter().map(deployment_reference).collect::<Result<_, _>>()?,
                plain: true,
            }),
            Location::Interim { namespace, owner } => {
                let mut layout =
                    Self::of(&Location::Flags { namespace: namespace.clone(), owner: owner.clone() })?;
                // The Pods keep the usual labels, because NetworkPolicies admit cloudflared by those.
                layout.selector[key::INTERIM_LABEL] = json!("true");
                Ok(Self {
                    deployment: key::INTERIM_DEPLOYMENT.to_owned(),
                    token_key: key::INTERIM_TOKEN_KEY,
                    ..layout
                })
            }
            Location::Tunnel { tunnel, uid, namespace, id } => {
                let name = location.deployment().name.to_string();
                if name.len() > NAME_MAX {
                    return Err(Hold::NameTooLong { name });
                }
                let owner = json!({
                    "apiVersion": names::API_VERSION,
                    "kind": names::routing::TUNNEL_KIND,
                    "name": tunnel.name,
                    "uid": uid,
                    "controller": true,
                });
                Ok(Self {
                    namespace: tunnel.namespace.to_string(),
                    deployment: name.clone(),
                    secret: name,
                    token_key: key::TOKEN_KEY,
                    container: key::CONTAINER,
                    proof: (names::TUNNEL_LABEL, id.clone()),
                    selector: json!({ names::TUNNEL_LABEL: id }),
                    template_name: None,
                    owners: [owner].into_iter().chain(namespace.clone()).collect(),
                    plain: false,
                })
            }
        }
    }

    /// Returns whether the object has this connector's ownership label.
    pub(super) fn owns(&self, object: &Value) -> bool {
        object["metadata"]["labels"][self.proof.0] == self.proof.1.as_str()
    }

    /// Returns whether the object was created for this Tunnel's previous Cloudflare tunnel, which no longer exists.
    /// Such an object has another ID in its ownership label, and is owned by this Tunnel or only by its Namespace.
    pub(super) fn is_from_previous_tunnel(&self, object: &Value) -> bool {
        let uids = || self.owners.iter().filter(|_| !self.plain).map(|owner| &owner["uid"]);
        let is_owned = match object["metadata"]["ownerReferences"].as_array().map_or(&[][..], Vec::as_slice) {
            [only] if uids().nth(1) == Some(&only["uid"]) => true,
            all => {
                all.iter().any(|owner| owner["controller"] == true && Some(&owner["uid"]) == uids().next())
            }
        };
        is_owned && object["metadata"]["labels"][self.proof.0].is_string() && !self.owns(object)
    }
}

/// Builds the owner reference to the controller's Deployment. Like STRRL's ingress controller, it omits `controller`.
fn deployment_reference(owner: &Lookup<Owner>) -> Result<Value, Hold> {
    match owner {
        Lookup::Found(Owner { name, uid }) => {
            Ok(json!({ "apiVersion": "apps/v1", "kind": "Deployment", "name": name, "uid": uid }))
        }
        Lookup::Missing => Err(Hold::OwnerMissing),
        Lookup::Unread => Err(Hold::Unread("the controller's own Deployment")),
        Lookup::Unknown(why) => {
            Err(Hold::Unknown { what: "the controller's own Deployment", why: why.clone() })
        }
    }
}
