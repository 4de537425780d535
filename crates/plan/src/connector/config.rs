//! Defines the settings that all connectors of one operator share.

use std::time::Duration;

use super::{Customization, Pods, Replicas};

/// Settings for the cloudflared Deployment.
#[derive(Clone, Debug)]
pub struct ConnectorConfig {
    /// The cloudflared container image, if the user chose one.
    pub image: Option<String>,
    /// The image pull policy.
    pub pull_policy: String,
    /// The protocol that cloudflared uses to connect to Cloudflare.
    pub protocol: String,
    /// Extra command-line arguments for cloudflared.
    pub extra_args: Vec<String>,
    /// The number of Pods.
    pub replicas: Replicas,
    /// The contents of the customization file.
    pub customization: Option<Customization>,
    /// The name of the Deployment that owns the default connector's objects.
    pub owner: Option<String>,
    /// How long a tunnel token is cached before it is fetched again.
    pub token_interval: Duration,
    /// Whether the cluster runs Pods.
    pub pods: Pods,
}
