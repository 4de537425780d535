//! Deletes the resources that kflare created: the Tunnels of Gateways, and the AccessApplications of `kflare.dev/login`.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::bail;
use kinds::Resource;
use model::MemberId;
use operator::preview::uninstall::Uninstaller;

use super::Uninstall;
use crate::preview::leftovers::{Cluster, finalizing};

/// Cloudflare refuses to delete a tunnel until its cloudflared has stopped, and for about 30 seconds after that.
const ATTEMPTS_MAX: usize = 12;
const RETRY_DELAY: Duration = Duration::from_secs(10);

impl Uninstall {
    /// Deletes the resources of one kind, and then sends the writes with which the operator would finalize them.
    pub(super) async fn delete_resources(
        &self,
        leaving: &Uninstaller,
        kind: &str,
        resources: &[Resource],
    ) -> anyhow::Result<()> {
        let Some(kind) = kinds::kind(kind) else { return Ok(()) };
        if resources.is_empty() {
            return Ok(());
        }
        let registries = self.registries().await?;
        let (mut left, mut retained) = (BTreeSet::new(), BTreeSet::new());
        for resource in resources {
            leaving.remove_resource(kind, resource).await?;
            let member = MemberId::new(kind, resource.key());
            // An operator would wait for minutes in case the other cluster deletes it too, and then keep the object.
            let id = kind.external_id(resource).unwrap_or_default();
            let mut registries = registries.iter().map(|opened| &opened.registry);
            if registries.any(|registry| registry.is_held_by_others(registry.object(kind, "", id))) {
                retained.insert(member.clone());
            }
            left.insert(member);
        }
        let cluster = Cluster { client: &self.client, server: &self.server };
        let mut why = "`kflare plan --all` shows what it waits for".to_owned();
        for _ in 0..ATTEMPTS_MAX {
            let found =
                finalizing(cluster, self.cloudflare.clone(), &self.config, &mut left, &retained).await?;
            match leaving.send(&found.acts, &found.tokens).await {
                Ok(()) if left.is_empty() => break,
                Ok(()) if !found.acts.is_empty() => continue,
                Ok(()) => {}
                Err(error) => why = error.to_string(),
            }
            tokio::time::sleep(RETRY_DELAY).await;
        }
        let Some(member) = left.first() else { return Ok(()) };
        bail!("{member} is still being deleted: {why}. Run kflare uninstall again to finish")
    }
}
