//! Writes the values file, and the commands that install the chart with it.

use std::path::Path;

use harness::world::values::{INIT_VALUES, InitValues};
use serde_json::json;

use super::account::Account;
use super::names::{Names, Purpose};
use crate::cloudflare::TOKEN;
use crate::cloudflare::first_token::Login;
use crate::flags;
use crate::output::Page;
use crate::output::shell::quoted;

/// Where the token came from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum TokenSource {
    Variable,
    Prompt,
}

/// All that the command has found or was told, except the token.
pub(super) struct Setup {
    pub(super) account: Account,
    pub(super) names: Names,
    pub(super) image: String,
    pub(super) token_source: TokenSource,
}

impl Setup {
    /// Each text is a JSON string, which YAML reads as text even if it looks like a number.
    pub(super) fn values(&self) -> String {
        let (registry, names) = (&self.account.registry, &self.names);
        let [account, zone, owner, tunnel] =
            [&registry.account, &registry.zone, &names.owner, &names.tunnel].map(|text| json!(text));
        format!(
            r#"# Values for kflare's Helm chart. docs/reference/chart-values.md lists all.
image:
{image}
cloudflare:
  accountId: {account}
  # The tunnel for Ingresses. Each cluster needs its own.
  tunnelName: {tunnel}
  # The Secret that has the API token.
  secretRef:
    name: "cloudflare-token"
    apiTokenKey: "CF_API_TOKEN"

# The CloudflareAccount "main", which logins and other resources refer to.
cloudflareAccount:
  create: true

# Keep both when you rebuild the cluster. For another environment, do not copy
# this file, but run `kflare init` again.
ownerID: {owner}
registryZone: {zone}
{cluster}
{common}"#,
            image = image_values(&self.image),
            cluster = self.cluster_name(),
            common = common_values(),
        )
    }

    /// Names a further cluster of an environment after its tunnel, if that is a valid name.
    fn cluster_name(&self) -> String {
        if self.names.purpose != Purpose::Beside || flags::cluster_name(&self.names.tunnel).is_err() {
            return String::new();
        }
        let name = json!(self.names.tunnel);
        format!(
            "# With this, pinEnvironment also refuses the values of the other cluster.\nclusterName: {name}\n"
        )
    }

    pub(super) fn next_steps(&self, path: &Path) -> String {
        let mut page = Page::of_stdout();
        page.text.push('\n');
        page.paragraph(&format!("Wrote {}. It holds no secret, so you can commit it.", path.display()));
        match (self.account.login.obstacle(), &self.account.login) {
            (Some(obstacle), _) => {
                page.paragraph("The token can read all that public Ingresses need. Writes are untested.");
                page.paragraph(&format!("Warning: a login will not work, because {obstacle}."));
            }
            (None, login) => {
                page.paragraph(
                    "The token can read all that Ingresses and a login need. Writes are untested.",
                );
                if matches!(login, Login::Possible(methods) if methods.is_empty()) {
                    page.paragraph(
                        "The account has no login method, so add one: docs/quick-start.md#add-a-login-method",
                    );
                }
            }
        }
        let read_token = match self.token_source {
            TokenSource::Prompt => format!("  read -rs {TOKEN} && export {TOKEN}\n"),
            TokenSource::Variable => String::new(),
        };
        if self.token_source == TokenSource::Prompt {
            page.paragraph("Run the first command by itself, and paste the token again.");
        }
        let (last_command, next) = match self.names.purpose {
            Purpose::New => ("", "Then publish a Service: docs/quick-start.md#publish-the-service"),
            Purpose::Rebuild => (
                "  kflare clusters\n",
                "Then apply your manifests. Once they are Ready, forget the older cluster in\nthat list: docs/clusters.md#rebuild-a-cluster",
            ),
            Purpose::Beside => {
                ("  kflare clusters\n", "Then apply the manifests of the other cluster: docs/failover.md")
            }
        };
        format!(
            r#"{}
{read_token}  kubectl create namespace kflare-system
  kubectl -n kflare-system create secret generic cloudflare-token \
    --from-literal=CF_API_TOKEN="${TOKEN}"
  helm install kflare deploy/charts/kflare -n kflare-system --wait \
    -f {}
{last_command}
{next}
"#,
            page.text,
            quoted(&path.display().to_string())
        )
    }
}

/// The values that are the same for every installation.
fn common_values() -> String {
    let InitValues { protect_data, protect_managed_ids, share_zones, pin_environment } = INIT_VALUES;
    format!(
        r"# A deletion that would destroy data waits until you confirm it.
protectData: {protect_data}
# It does not wait for an ID that kflare replaces by itself: that of a Tunnel
# whose cloudflared kflare runs, or of a login that a route names.
protectManagedIDs: {protect_managed_ids}

# A namespace that may use the account needs no entry in a Zone's
# allowedReferences. A tenant still needs one.
shareZones: {share_zones}

# An upgrade fails if it has the values of another environment. Argo CD and
# `helm template` cannot check this.
pinEnvironment: {pin_environment}

# With this, a compromised kflare cannot read the Secrets of other namespaces.
# Tunnels, service tokens and other resources that need a Secret then work only
# in kflare's namespace, and in those that you list in secretNamespaces. There,
# kflare can still read every Secret and change every Deployment.
# rbac:
#   clusterWideSecrets: false

# With two replicas, the tunnel survives a node drain.
cloudflared:
  replicaCount: 2
"
    )
}

/// The chart has separate values for the parts of an image's name.
fn image_values(image: &str) -> String {
    let (name, digest) = image.split_once('@').unwrap_or((image, ""));
    let (repository, tag) = match name.rsplit_once(':') {
        // A colon before a slash belongs to the registry's port.
        Some((repository, tag)) if !tag.contains('/') => (repository, tag),
        _ => (name, ""),
    };
    let parts = [("repository", repository), ("tag", tag), ("digest", digest)];
    let given = parts.into_iter().filter(|(_, value)| !value.is_empty());
    given.map(|(key, value)| format!("  {key}: {}\n", json!(value))).collect()
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use harness::scenario::Script;
    use serde_json::Value;

    use super::*;
    use crate::flags::duration;

    #[test]
    fn the_scenario_option_has_the_written_values_and_the_defaults_of_the_chart() {
        let setup = Script::parse("init.txt", Path::new(""), "world values=init").unwrap().setup;
        let (flags, settings) = (&setup.operator, &setup.operator.settings);
        let simulated = json!({
            "protectData": settings.protects_data,
            "protectManagedIDs": !settings.skips_managed_ids,
            "shareZones": settings.shares_zones,
            "deletionGuards": !settings.skips_deletion_guards,
            "adoptIdentical": settings.adopts_identical,
            "observeOnly": settings.observes_only,
            "defaultDeletionPolicy": if setup.retain { "retain" } else { "delete" },
            "hostOwnership": if setup.own_hosts { "namespace" } else { "shared" },
            "cloudflareRateLimit": flags.rate_limit.unwrap_or(cf_api::limits::OWN_LIMIT),
        });
        let written: Value = serde_saphyr::from_str(&common_values()).unwrap();
        let chart = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../deploy/charts/kflare/values.yaml");
        let chart: Value = serde_saphyr::from_str(&std::fs::read_to_string(chart).unwrap()).unwrap();
        let installed = |name: &str| written.get(name).unwrap_or(&chart[name]);
        for (name, value) in simulated.as_object().unwrap() {
            assert_eq!(value, installed(name), "{name}");
        }
        let durations: [(&str, Duration); 5] = [
            ("driftCheckInterval", setup.drift.unwrap()),
            ("hostCheckInterval", flags.host_check_interval.unwrap()),
            ("renameGracePeriod", settings.rename_grace),
            ("tokenCheckInterval", settings.token_check_interval),
            ("tokenExpiryWarning", settings.token_expiry_warning),
        ];
        for (name, value) in durations {
            assert_eq!(value, duration::parse(installed(name).as_str().unwrap()).unwrap(), "{name}");
        }
        // The sandbox has no Helm and runs no Pods.
        let names = written.as_object().unwrap().keys();
        let mut not_simulated = Vec::from_iter(names.filter(|name| simulated.get(name).is_none()));
        not_simulated.sort();
        assert_eq!(not_simulated, ["cloudflared", "pinEnvironment"], "add the new value to `values=init`");
    }
}
