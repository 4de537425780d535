//! The commands that the sandbox prints for connecting to it. They never contain a token, only a command that reads one.

use std::net::SocketAddr;
use std::path::PathBuf;

use harness::world::{SECRET_NAMESPACE, TOKEN_KEY};
use serde_json::{Value, json};

use crate::manifest::Manifest;
use crate::output::shell::quoted;
use crate::output::terminal::Tone;

/// The base path of the Cloudflare API, the same as in the real one.
pub(crate) const API_PATH: &str = "/client/v4";

/// The first words of the text output.
pub(super) const SIMULATED: &str = "Everything here is simulated: Kubernetes and Cloudflare.";

/// The sandbox's addresses and files.
#[derive(Clone, Debug)]
pub(crate) struct Welcome {
    /// The simulated Kubernetes.
    pub(crate) kubernetes: SocketAddr,
    /// The simulated Cloudflare.
    pub(crate) cloudflare: SocketAddr,
    /// The simulated Cloudflare edge, which traces requests.
    pub(crate) edge: SocketAddr,
    /// The kubeconfig.
    pub(crate) kubeconfig: PathBuf,
    /// A command that prints the API token, if a manifest names the token's Secret.
    pub(crate) token: Option<String>,
    /// The command that runs this binary.
    pub(crate) program: String,
    /// False if the user has to start the operator (`--no-operator`).
    pub(crate) has_operator: bool,
}

impl Welcome {
    /// Returns the header of the terminal screen, short enough to leave room for a table in 24 lines.
    pub(crate) fn lines(&self, colour: bool) -> Vec<String> {
        let strong = |text: &str| Tone::Strong.paint(text, colour);
        let kubeconfig = quoted(&self.kubeconfig.display().to_string());
        let (base, program) = (self.cloudflare_url(), quoted(&self.program));
        let mut lines = vec![
            format!("{SIMULATED} Press Ctrl-C to stop."),
            strong("Connect from another terminal:"),
            format!("  export KUBECONFIG={kubeconfig}"),
            format!("  export CLOUDFLARE_API_URL={base}"),
        ];
        if self.has_operator {
            lines.extend(["status", "check"].map(|command| format!("  {program} {command}")));
        }
        lines.extend([
            "  kubectl get zones,dnsrecords,ingresses -A".to_owned(),
            format!("  curl -H 'Host: shop.example.com' http://{}/", self.edge),
        ]);
        if !self.has_operator {
            lines.extend([
                strong("Then start the operator:"),
                format!("  {program} run --kubeconfig {kubeconfig} \\"),
                format!("    --cloudflare-api-url {base} \\"),
                format!("    --namespace {SECRET_NAMESPACE} --log-format text \\"),
                "    --metrics-bind-address 0 --health-probe-bind-address 0".to_owned(),
            ]);
        }
        lines.push(String::new());
        lines
    }

    /// Returns the same commands for a pipe or file, plus calls to the simulated Cloudflare API.
    pub(crate) fn text(&self) -> String {
        let mut text = self.lines(false).join("\n");
        text.push_str("\nCall the simulated Cloudflare API:\n");
        text.push_str(&format!("  curl http://{}/_sandbox/state\n", self.cloudflare));
        if let Some(token) = &self.token {
            text.push_str(&format!(
                "  curl -H \"Authorization: Bearer $({token})\" {}/zones\n",
                self.cloudflare_url()
            ));
        }
        text
    }

    /// Returns the `serving` event of the JSON and YAML output.
    pub(crate) fn facts(&self) -> Value {
        json!({
            "event": "serving",
            "kubernetes": format!("http://{}", self.kubernetes),
            "cloudflare": self.cloudflare_url(),
            "edge": format!("http://{}", self.edge),
            "kubeconfig": self.kubeconfig.display().to_string(),
        })
    }

    fn cloudflare_url(&self) -> String {
        format!("http://{}{API_PATH}", self.cloudflare)
    }
}

/// Returns a command that runs this binary from any directory. After `cargo run`, `kflare` is not in the user's PATH.
pub(crate) fn program() -> String {
    let given = PathBuf::from(std::env::args_os().next().unwrap_or_else(|| "kflare".into()));
    let absolute = std::path::absolute(&given).ok().filter(|_| given.components().count() > 1);
    absolute.unwrap_or(given).display().to_string()
}

/// Returns a kubectl command that prints the first account's token.
pub(crate) fn token_line(manifests: &[Manifest]) -> Option<String> {
    let account = manifests
        .iter()
        .map(|manifest| &manifest.object)
        .find(|object| object["kind"] == "CloudflareAccount")?;
    let field = |name: &str| account["spec"]["tokenSecretRef"][name].as_str();
    let (namespace, name) = (field("namespace")?, field("name")?);
    let key = field("key").unwrap_or(TOKEN_KEY);
    let template = quoted(&format!("{{{{index .data \"{key}\" | base64decode}}}}"));
    Some(format!("kubectl get secret -n {} {} -o go-template={template}", quoted(namespace), quoted(name)))
}

#[cfg(test)]
mod tests {
    use expect_test::expect;

    use super::*;
    use crate::manifest;

    #[test]
    fn the_welcome_names_everything_and_no_secret() {
        let welcome = Welcome {
            kubernetes: SocketAddr::from(([127, 0, 0, 1], 1)),
            cloudflare: SocketAddr::from(([127, 0, 0, 1], 2)),
            edge: SocketAddr::from(([127, 0, 0, 1], 3)),
            kubeconfig: PathBuf::from("/tmp/it is/kflare-sandbox.kubeconfig"),
            token: token_line(&manifest::samples().unwrap()),
            program: "kflare".to_owned(),
            has_operator: false,
        };
        expect![[r#"
            Everything here is simulated: Kubernetes and Cloudflare. Press Ctrl-C to stop.
            Connect from another terminal:
              export KUBECONFIG='/tmp/it is/kflare-sandbox.kubeconfig'
              export CLOUDFLARE_API_URL=http://127.0.0.1:2/client/v4
              kubectl get zones,dnsrecords,ingresses -A
              curl -H 'Host: shop.example.com' http://127.0.0.1:3/
            Then start the operator:
              kflare run --kubeconfig '/tmp/it is/kflare-sandbox.kubeconfig' \
                --cloudflare-api-url http://127.0.0.1:2/client/v4 \
                --namespace kflare-system --log-format text \
                --metrics-bind-address 0 --health-probe-bind-address 0

            Call the simulated Cloudflare API:
              curl http://127.0.0.1:2/_sandbox/state
              curl -H "Authorization: Bearer $(kubectl get secret -n kflare-system cloudflare-token -o go-template='{{index .data "CF_API_TOKEN" | base64decode}}')" http://127.0.0.1:2/client/v4/zones
        "#]]
        .assert_eq(&welcome.text());
    }
}
