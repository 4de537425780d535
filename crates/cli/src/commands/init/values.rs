//! Writes the values file, and the commands that install the chart with it.

use std::path::Path;

use serde_json::json;

use super::account::Account;
use super::names::{Names, Purpose};
use crate::cloudflare::TOKEN;
use crate::cloudflare::first_token::Login;
use crate::flags;
use crate::output::Page;
use crate::output::shell::quoted;

/// The Helm chart, in a clone of the repository.
pub(super) const CHART: &str = "deploy/charts/kflare";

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
{cluster}"#,
            image = image_values(&self.image),
            cluster = self.cluster_name(),
        )
    }

    /// Names a further cluster of an environment after its tunnel, if that is a valid name.
    fn cluster_name(&self) -> String {
        if self.names.purpose != Purpose::Beside || flags::cluster_name(&self.names.tunnel).is_err() {
            return String::new();
        }
        let name = json!(self.names.tunnel);
        format!("# With this, Helm also refuses the values of the other cluster.\nclusterName: {name}\n")
    }

    pub(super) fn next_steps(&self, path: &Path, is_in_clone: bool) -> String {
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
        let mut chart = CHART.to_owned();
        if !is_in_clone {
            page.paragraph(
                "The chart is in your clone of kflare's repository, so set KFLARE_CLONE to that directory.",
            );
            chart = format!("\"${{KFLARE_CLONE:?}}\"/{CHART}");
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
  helm install kflare {chart} -n kflare-system --wait \
    -f {}
{last_command}
{next}
"#,
            page.text,
            quoted(&path.display().to_string())
        )
    }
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
