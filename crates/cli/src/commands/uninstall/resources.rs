//! Deletes the resources that kflare created: the Tunnels of Gateways, and the AccessApplications of `kflare.dev/login`.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::bail;
use kinds::Resource;
use operator::preview::uninstall::Uninstaller;
use plan::model::MemberId;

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

#[cfg(test)]
pub(crate) mod tests {
    use harness::world::World;

    use super::*;
    use crate::commands::plan::tests::clusters::{STANDBY, with_runner};
    use crate::commands::uninstall::tests::uninstall;

    /// The steps that give `web.example.com` a login.
    pub(crate) const PROTECTED: &str = "annotate ingress/web kflare.dev/login=ada@example.com\nadvance 10m";

    /// The numbers of applications in Kubernetes and in Cloudflare.
    fn left(world: &World) -> [usize; 2] {
        [
            world.kubernetes.list("AccessApplication").len(),
            world.cloudflare.objects_of("access-application").len(),
        ]
    }

    #[test]
    fn a_login_goes_with_its_host() {
        let cases = [
            ("", false, [0, 0]),
            ("", true, [1, 1]),
            ("annotate ingress/web kflare.dev/paused=true", false, [1, 1]),
            ("annotate accessapplication/web.example.com kflare.dev/deletion-policy=retain", false, [0, 1]),
            // The wildcard gets the requests for the host, which holds the deletion of a user's application.
            ("cf create record *.example.com A content=192.0.2.1 proxied=true", false, [0, 0]),
        ];
        for (steps, keeps_records, expected) in cases {
            with_runner(&format!("{PROTECTED}\n{steps}\nsettle\ncrash"), async |runner| {
                assert_eq!(left(&runner.world), [1, 1]);
                let job = Uninstall { keeps_records, ..uninstall(&runner.world) };
                let is_listed =
                    job.look().await.unwrap().described().contains("AccessApplication default/web");
                assert_eq!(is_listed, expected[0] == 0, "{steps}");
                job.carry_out().await.unwrap();
                assert_eq!(left(&runner.world), expected, "{steps}");
            });
        }
    }

    #[test]
    fn a_login_stays_in_cloudflare_for_another_cluster() {
        with_runner(&format!("{PROTECTED}\n{STANDBY}\n{PROTECTED}\ncrash"), async |runner| {
            assert_eq!(left(&runner.world), [1, 1]);
            assert_eq!(uninstall(&runner.world).carry_out().await.unwrap(), []);
            assert_eq!(left(&runner.world), [0, 1]);
        });
    }
}
