//! Defines the settings that all connectors of one operator share.

use std::time::Duration;

use kinds::names::connector::DEFAULT_IMAGE;

use super::arguments::{ArgumentError, Invocation, Normalization};
use super::customization::FileSource;
use super::warnings::override_warning;
use super::{Customization, Pods, Replicas};

/// The image pull policies. With the empty one, Kubernetes chooses.
const PULL_POLICIES: [&str; 4] = ["Always", "IfNotPresent", "Never", ""];

/// A setting with which no cloudflared Pod can work.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ConfigError {
    /// cloudflared would exit.
    #[error(transparent)]
    Argument(#[from] ArgumentError),
    /// The API server would reject the pull policy.
    #[error("--cloudflared-image-pull-policy: {0:?} is not a pull policy; use Always, IfNotPresent or Never")]
    PullPolicy(String),
    /// The kubelet could not parse the image's name.
    #[error("--cloudflared-image: {0:?} is not an image name; write it like {DEFAULT_IMAGE}")]
    Image(String),
    /// The kubelet would kill cloudflared before its requests have ended.
    #[error(
        "--cloudflared-deployment-config: terminationGracePeriodSeconds is {pod}, but cloudflared's grace period is \
         {cloudflared}s; set only one of them, and the other follows"
    )]
    GracePeriods {
        /// The Pod's grace period in seconds.
        pod: u64,
        /// cloudflared's grace period in seconds.
        cloudflared: u64,
    },
}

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
    /// Checks the settings at the operator's start, when an error is still seen and has stopped no Pod.
    ///
    /// # Errors
    /// Returns an error if no cloudflared Pod can work with these settings, or if they contradict each other.
    pub fn validate(&self) -> Result<(), ConfigError> {
        if !PULL_POLICIES.contains(&self.pull_policy.as_str()) {
            return Err(ConfigError::PullPolicy(self.pull_policy.clone()));
        }
        if let Some(image) = self.image.as_ref().filter(|image| is_malformed(image)) {
            return Err(ConfigError::Image(image.clone()));
        }
        self.invocation().validate(&self.protocol)?;
        let of_pod = self.customization.as_ref().and_then(Customization::grace_seconds);
        match (of_pod, self.invocation().grace_seconds()?) {
            (Some(pod), Some(cloudflared)) if pod < cloudflared => {
                Err(ConfigError::GracePeriods { pod, cloudflared })
            }
            _ => Ok(()),
        }
    }

    /// Returns a warning if the settings override a default that kflare's rules depend on.
    #[must_use]
    pub fn warning(&self) -> Option<String> {
        (self.invocation().normalization() == Normalization::On).then(override_warning)
    }

    fn invocation(&self) -> Invocation<'_> {
        let env = self.customization.as_ref().map(Customization::env).unwrap_or_default();
        Invocation { arguments: &self.extra_args, env }
    }

    /// Whether cloudflared may be able to read this file. Simulated Pods read none, so any file will do there.
    #[must_use]
    pub fn may_have_file(&self, file: &str) -> bool {
        self.pods == Pods::Simulated || self.customization.as_ref().is_some_and(|one| one.may_mount(file))
    }

    /// Returns what provides a file.
    pub(crate) fn source_of<'a>(&'a self, file: &'a str) -> FileSource<'a> {
        self.customization.as_ref().map_or(FileSource::Unknown, |customization| customization.source_of(file))
    }
}

/// Finds only obvious mistakes, because an admission policy may turn an unusual name into a valid one.
fn is_malformed(image: &str) -> bool {
    image.contains(char::is_whitespace) || image.contains("://") || image.ends_with([':', '/', '@'])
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

    #[test]
    fn a_file_is_a_key_of_the_innermost_volume_that_lists_no_items() {
        let text = r#"{
            "volumes": [{"name": "a", "configMap": {"name": "ca"}}, {"name": "b", "secret": {"secretName": "tls"}},
                        {"name": "c", "configMap": {"name": "ca", "items": []}}, {"name": "d", "emptyDir": {}}],
            "volumeMounts": [{"name": "a", "mountPath": "/a"}, {"name": "b", "mountPath": "/a/b/"}, {"name": "c", "mountPath": "/c"},
                             {"name": "d", "mountPath": "/d"}]
        }"#;
        let customization = Customization::read(text).unwrap();
        assert_eq!(
            customization.source_of("/a/bb.crt"),
            FileSource::Key { kind: "ConfigMap", name: "ca", key: "bb.crt" }
        );
        assert_eq!(
            customization.source_of("/a/b/ca.crt"),
            FileSource::Key { kind: "Secret", name: "tls", key: "ca.crt" }
        );
        assert_eq!(customization.source_of("/c/ca.crt"), FileSource::Listed);
        assert_eq!(customization.source_of("/d/ca.crt"), FileSource::Unknown);
    }
}
