//! Runs plans for the sandbox's scenarios and seeds.

use std::time::Duration;

use anyhow::Context;
use jiff::Timestamp;
use kinds::Key;
use model::{MemberId, ResourceSettings};
use operator::preview::{Scope, Visitors, preview};
use operator::{Config, Transport};

use super::dry_run::Planner;
use super::finding::Findings;
use super::overlay::{Intent, Layer};
use super::pauses::Pauses;
use super::{PlanRequest, inventory, text};
use crate::manifest;
use crate::output::{ProgressHandle, Style};
use crate::preview::inventory::Inventory;

/// Runs the `plan` step of a scenario. Returns the text that `kflare plan` would print for one resource and the
/// resources related to it.
pub(crate) async fn around(
    (client, cloudflare, config): (kube::Client, Transport, Config),
    now: Timestamp,
    kind: &str,
    key: Key,
) -> anyhow::Result<String> {
    let inventory = Inventory::read(client, "the sandbox".to_owned(), &ProgressHandle::default()).await?;
    let mut overlay = Layer::new(Some(&inventory), now)?.over(Vec::new(), Intent::Apply, None).await?;
    let kind = kinds::kind(kind).with_context(|| format!("cannot plan resources of kind {kind}"))?;
    let member = MemberId::new(kind, key);
    let scope = Scope::Around([member].into());
    let mut before = std::mem::take(&mut overlay.world);
    let pauses = Pauses::lift(&mut before);
    let preview = preview(Some(inventory.client.clone()), cloudflare, before, &scope, &config).await;
    let mut findings = Findings::of(preview, &overlay);
    pauses.mark(&mut findings);
    Ok(text::changes(&findings, Style::default()))
}

/// Returns the visitors' view of the plan for a seed's last edit.
pub async fn visitors(
    (client, cloudflare, mut config): (kube::Client, Transport, Config),
    now: Timestamp,
    manifest: &serde_json::Value,
    is_deletion: bool,
) -> anyhow::Result<Visitors> {
    // As in the command, no deletion waits for a successor.
    config.settings =
        ResourceSettings { rename_grace: Duration::ZERO, ..ResourceSettings::clone(&config.settings) }.into();
    let manifests = manifest::parse("edit.json", &manifest.to_string())?;
    let inventory =
        inventory(&manifests, client, "the sandbox".to_owned(), &ProgressHandle::default()).await?;
    let question = PlanRequest {
        manifests,
        intent: if is_deletion { Intent::Delete } else { Intent::Apply },
        prune: None,
        all: false,
        namespace: None,
        token: None,
        urls: &[],
        validates_rules: false,
        has_deployment: true,
        is_for_visitors: false,
    };
    // The seed compares the view with the edge, where nothing is resumed.
    let inventory = Some(&inventory);
    let planner = Planner { inventory, cloudflare, config: &config, now, resumes: false };
    Ok(Box::pin(planner.find(question)).await?.visitors)
}
