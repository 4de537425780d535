//! Command-line flags and help text of `kflare export`.

use std::path::PathBuf;

use anyhow::bail;
use clap::Args;
use clap::builder::BoolishValueParser;
use kinds::Kind;
use kinds::spelling::nearest;

use crate::flags::ClusterArguments;
use crate::flags::{trimmed, zone};

/// Kubernetes' limit on the name of a namespace, and on each part of another name.
const LABEL_CHARACTERS_MAX: usize = 63;

/// The length of every Cloudflare account ID.
const ID_DIGITS: usize = 32;

/// Arguments of `kflare export`.
#[derive(Args, Debug, Default)]
#[command(after_help = EXAMPLES, override_usage = USAGE)]
pub struct ExportArguments {
    /// ID of the Cloudflare account, if the token has zones in several, or in none
    ///
    /// The API token comes from CLOUDFLARE_API_TOKEN, and needs only read permissions.
    #[arg(long, env = "CLOUDFLARE_ACCOUNT_ID", value_name = "ID", value_parser = trimmed)]
    pub account_id: Option<String>,

    /// Export only this zone, and the tunnels, Workers and storage that it uses (repeatable)
    #[arg(long, env = "KFLARE_ZONE", value_name = "NAME", value_delimiter = ',', value_parser = zone)]
    pub zone: Vec<String>,

    /// Export only these kinds and their parents, such as DNSRecord,RedirectRule
    #[arg(long, env = "KFLARE_KINDS", value_name = "KINDS", value_delimiter = ',', value_parser = kind)]
    pub kinds: Vec<&'static Kind>,

    /// Namespace to write into the manifests
    ///
    /// The exported CloudflareAccount admits only this namespace. By default it admits all, and kubectl uses the namespace
    /// of its context.
    #[arg(long, short = 'n', env = "KFLARE_NAMESPACE", value_name = "NAME", value_parser = namespace)]
    pub namespace: Option<String>,

    /// Directory for the manifests, instead of standard output
    ///
    /// It gets one file per zone and kind, and a kustomization.yaml. Rules that replace Page Rules go into page-rules/,
    /// and are not applied with the rest.
    #[arg(long, short = 'o', env = "KFLARE_OUTPUT_DIR", value_name = "DIR", value_parser = directory)]
    pub output: Option<PathBuf>,

    /// Overwrite existing files
    #[arg(long, env = "KFLARE_FORCE", value_parser = BoolishValueParser::new())]
    pub force: bool,

    /// Write resources that only observe their objects, instead of adopting them
    #[arg(long, env = "KFLARE_OBSERVE", value_parser = BoolishValueParser::new())]
    pub observe: bool,

    /// Refer to this existing CloudflareAccount, instead of writing one
    #[arg(long, env = "KFLARE_ACCOUNT_REF", value_name = "NAME", value_parser = resource_name)]
    pub account_ref: Option<String>,

    /// Print merge patches for the cluster's resources whose objects differ in Cloudflare
    ///
    /// Each has Cloudflare's values of the fields that differ. The settings and tokens are those of the cluster's operator.
    #[arg(long, env = "KFLARE_CHANGED", value_parser = BoolishValueParser::new(), conflicts_with_all = ["kinds", "zone", "namespace", "output", "observe", "account_ref", "from_zone_file", "from_external_dns", "from_cloudflared"])]
    pub changed: bool,

    /// With --changed, the namespace of the operator, if the cluster has several
    #[arg(long, env = "KFLARE_OPERATOR_NAMESPACE", value_name = "NAME", value_parser = namespace)]
    pub operator_namespace: Option<String>,

    /// Convert a BIND zone file, or - for standard input, to DNSRecords
    ///
    /// This needs no account and no token. The records are adopted if they exist, and otherwise created. If the file does
    /// not name its zone, pass --zone.
    #[arg(long, env = "KFLARE_FROM_ZONE_FILE", value_name = "FILE", conflicts_with_all = ["kinds", "account_ref"])]
    pub from_zone_file: Option<PathBuf>,

    /// Convert the Deployment of external-dns in this file, or - for standard input, to a DNSPublisher
    ///
    /// This needs no account and no token. The DNSPublisher only observes, and refers to the CloudflareAccount `main`
    /// unless --account-ref names another.
    #[arg(long, env = "KFLARE_FROM_EXTERNAL_DNS", value_name = "FILE", conflicts_with_all = ["kinds", "zone", "output", "from_zone_file"])]
    pub from_external_dns: Option<PathBuf>,

    /// Convert cloudflared's configuration in this file, or - for standard input, to a Tunnel and its rules
    ///
    /// The file may also be a ConfigMap or a Secret that holds the configuration. This needs no account and no token. The
    /// Tunnel is a new one, and refers to the CloudflareAccount `main` unless --account-ref names another.
    #[arg(long, env = "KFLARE_FROM_CLOUDFLARED", value_name = "FILE", conflicts_with_all = ["kinds", "zone", "output", "observe", "from_zone_file", "from_external_dns"])]
    pub from_cloudflared: Option<PathBuf>,

    /// The flags --kubeconfig and --context, for the cluster that says which objects to leave out.
    #[command(flatten)]
    pub cluster: ClusterArguments,

    /// Base URL of the Cloudflare API
    #[arg(long, env = "CLOUDFLARE_API_URL", value_name = "URL", default_value = operator::cloudflare::transport::BASE_URL, value_parser = trimmed)]
    pub cloudflare_api_url: String,
}

impl ExportArguments {
    /// The zone of a zone file.
    pub(crate) fn only_zone(&self) -> anyhow::Result<Option<&str>> {
        if self.zone.len() > 1 {
            bail!("a zone file holds one zone: pass --zone only once");
        }
        Ok(self.zone.first().map(String::as_str))
    }

    /// Whether `--kinds` selects this kind, or one of its descendants.
    pub(crate) fn includes(&self, kind: &Kind) -> bool {
        self.kinds.is_empty() || self.kinds.iter().any(|it| needs(it, kind))
    }
}

/// Whether a kind is `other`, or cannot be listed in full without it.
fn needs(kind: &Kind, other: &Kind) -> bool {
    let zone = kind.routes.zone.filter(|zone| zone.needs_zone_permission).map(|zone| zone.reference);
    let is_required =
        |reference: &&kinds::table::Reference| !reference.optional || Some(reference.field) == zone;
    let required = kind.references.iter().filter(is_required).filter(|reference| reference.kind != kind.name);
    kind.name == other.name || required.filter_map(|it| kinds::kind(it.kind)).any(|it| needs(it, other))
}

pub(crate) fn account_id(id: &str) -> anyhow::Result<&str> {
    // The value is not quoted, because it may be a token that was passed by mistake.
    if id.len() != ID_DIGITS || !id.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f')) {
        bail!(
            "--account-id must be {ID_DIGITS} lowercase hexadecimal digits: copy it from the dashboard's overview page"
        );
    }
    Ok(id)
}

pub(crate) fn kind(text: &str) -> Result<&'static Kind, String> {
    let text = text.trim().to_lowercase();
    let is_it =
        |kind: &&Kind| [kind.singular, kind.plural].iter().chain(kind.short_names).any(|name| *name == text);
    kinds::KINDS.iter().copied().find(is_it).ok_or_else(|| {
        let names: Vec<&str> = kinds::KINDS.iter().map(|kind| kind.name).collect();
        match nearest(&text, names.iter().copied()) {
            Some(name) => format!("unknown kind; did you mean {name}?"),
            None => format!("unknown kind; use any of {}", names.join(", ")),
        }
    })
}

fn namespace(text: &str) -> Result<String, &'static str> {
    label(text.trim())
}

fn label(text: &str) -> Result<String, &'static str> {
    let is_valid = text.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'z' | b'-'))
        && (1..=LABEL_CHARACTERS_MAX).contains(&text.len())
        && text.trim_matches('-') == text;
    if is_valid {
        Ok(text.to_owned())
    } else {
        Err("use at most 63 lowercase letters, digits and inner hyphens")
    }
}

fn resource_name(text: &str) -> Result<String, &'static str> {
    let text = text.trim();
    text.split('.').try_for_each(|part| label(part).map(drop)).map(|()| text.to_owned())
}

/// Other commands take a format after `-o`, which would silently become a directory here.
fn directory(text: &str) -> Result<PathBuf, &'static str> {
    match text {
        "yaml" | "json" | "-" | "" => {
            Err("-o takes a directory; omit it to print YAML, or start the path with ./")
        }
        _ => Ok(text.into()),
    }
}

const USAGE: &str = "kflare export [OPTIONS]\n       kflare export --changed [OPTIONS]\n       kflare export --from-zone-file <FILE> [OPTIONS]\n       kflare export --from-external-dns <FILE> [OPTIONS]\n       kflare export --from-cloudflared <FILE> [OPTIONS]";

const EXAMPLES: &str = "\
kflare export only reads from Cloudflare, and needs no cluster. Applying the manifests of an account changes nothing
in Cloudflare. Objects that another tool manages, that the token may not read, or that no resource can describe exactly
are skipped and listed on standard error. They do not affect the exit code.

Examples:
  # Bring a zone under kflare
  kflare export --zone example.com -o cloudflare/
  kflare plan -k cloudflare/
  kubectl apply -k cloudflare/

  # Print the DNS records of all zones, for an existing CloudflareAccount
  kflare export --kinds DNSRecord --account-ref main

  # Keep the edits that were made in the dashboard
  kflare export --changed

  # Convert the zone file of another DNS provider
  kflare export --from-zone-file example.com.zone > records.yaml

  # Convert a running external-dns
  kubectl get deploy/external-dns -o yaml | kflare export --from-external-dns -

  # Convert the configuration of your own cloudflared
  kubectl get configmap/cloudflared -o yaml | kflare export --from-cloudflared -";
