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

impl ConnectorConfig {
    /// Whether cloudflared may be able to read this file. Simulated Pods read none, so any file will do there.
    #[must_use]
    pub fn may_have_file(&self, file: &str) -> bool {
        self.pods == Pods::Simulated || self.customization.as_ref().is_some_and(|one| one.may_mount(file))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_must_be_in_a_mounted_volume_and_among_its_items() {
        let text = r#"{
            "volumes": [{"name": "a", "configMap": {"items": [{"key": "ca", "path": "ca.crt"}]}}, {"name": "b", "secret": {}}],
            "volumeMounts": [{"name": "a", "mountPath": "/a/"}, {"name": "b", "mountPath": "/b"}, {"name": "b", "mountPath": "/c.crt", "subPath": "c"}]
        }"#;
        let customization = Customization::read(text).unwrap();
        let files = ["/a/ca.crt", "/b/any.crt", "/c.crt", "/a/typo.crt", "/b", "/bb/any.crt", "/d"];
        assert_eq!(
            files.map(|file| customization.may_mount(file)),
            [true, true, true, false, false, false, false]
        );
    }
}
