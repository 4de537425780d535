//! Decides whether a cluster may have a tunnel that exists, such as the one that `kflare uninstall` leaves behind.

use anyhow::bail;
use kinds::cloudflared::LiveRule;
use kinds::json::{as_items, as_text};
use kinds::names::routing::TUNNEL_KIND;
use model::ReadFault;
use operator::reader::Reader;
use routing::reconcile::NO_CONFIGURATION;
use serde_json::Value;

use super::account::{Account, unread};
use crate::cloudflare::first_token::get;
use crate::output::dialogue::Dialogue;

const RENAME: &str = "choose another name with --cloudflare-tunnel-name";
const TAKE_OVER: &str =
    "To let kflare take that tunnel over, see docs/move-cloudflared.md or docs/migrate-from-strrl.md";

/// A status that kflare does not know counts as connected, so that no running cluster's tunnel is taken.
pub(super) fn is_connected(tunnel: &Value) -> bool {
    !matches!(as_text(&tunnel["status"]), "down" | "inactive")
}

impl Account {
    pub(super) fn tunnel(&self, name: &str) -> Option<&Value> {
        self.tunnels.iter().find(|tunnel| tunnel["name"] == name)
    }

    /// Whether a tunnel has no connection, and no cluster in the registry lists it.
    pub(super) fn is_abandoned(&self, tunnel: &Value) -> bool {
        let (registry, id) = (&self.registry, as_text(&tunnel["id"]));
        let resource = kinds::kind(TUNNEL_KIND).map(|kind| registry.object(kind, "", id));
        let is_listed = registry.clusters.iter().any(|cluster| {
            registry.has_tunnel(cluster, id)
                || cluster.entries.iter().any(|entry| Some(entry.object) == resource)
        });
        !is_connected(tunnel) && !is_listed
    }
}

/// Fails unless the tunnel is unused, and the user wants it. `is_wanted` is the flag `--reuse`.
pub(super) async fn reuse(
    tunnel: &Value,
    is_wanted: bool,
    (account, reader): (&Account, &Reader),
    dialogue: &mut impl Dialogue,
) -> anyhow::Result<()> {
    let name = as_text(&tunnel["name"]);
    let exists = format!("the account already has a tunnel {name}");
    if !account.is_abandoned(tunnel) {
        bail!("{exists}; {RENAME}. {TAKE_OVER}");
    }
    let has_rules = has_rules(reader, &account.registry.account, tunnel).await;
    if has_rules.map_err(|fault| unread(&format!("read the rules of tunnel {name}"), &fault))? {
        bail!(
            "{exists}, which is down. If nothing needs it, delete it in the dashboard, and otherwise {RENAME}. {TAKE_OVER}"
        );
    }
    if is_wanted {
        return Ok(());
    }
    let refusal = format!(
        "{exists}, which has no connection and no rules, as after an uninstall. If no other cluster has it, pass --reuse, or \
         delete it in the dashboard. Otherwise {RENAME}"
    );
    let question = format!("Tunnel {name} exists, but has no connection and no rules. Use it?");
    let answers = ["No".to_owned(), "Yes, no other cluster has it".to_owned()];
    if dialogue.select(&question, &answers, &refusal)? == 0 {
        bail!("{refusal}");
    }
    Ok(())
}

/// Whether the tunnel would serve anything once it is connected. The operator would not take over such a tunnel.
async fn has_rules(reader: &Reader, account: &str, tunnel: &Value) -> Result<bool, ReadFault> {
    let request = get("/accounts/{id}/cfd_tunnel/{id}/configurations", &[account, as_text(&tunnel["id"])])?;
    let stored = match reader.one(&request).await {
        Err(ReadFault::Api(error)) if error.has_code(NO_CONFIGURATION) => Value::Null,
        stored => stored?,
    };
    // Its rules are in a file, which only its cloudflared knows.
    let is_local = kinds::kind(TUNNEL_KIND).is_some_and(|kind| {
        (kind.hooks.checks.unusable)(tunnel).is_some() && !(kind.hooks.checks.is_usable)(&stored)
    });
    let is_placeholder = |rule: LiveRule<'_>| rule.is_last() && !rule.forwards();
    Ok(is_local || !as_items(&stored["config"]["ingress"]).iter().map(LiveRule::read).all(is_placeholder))
}
