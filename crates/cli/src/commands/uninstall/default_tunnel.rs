//! Names the default tunnel, which an uninstall leaves in Cloudflare.

use model::placeholder::is_placeholder_id;
use routing::index::preview::Routes;

use crate::output::harmless;
use crate::output::shell::quoted;

/// Says that the default tunnel stays, and what to do with it. The text is empty if there is no such tunnel.
pub(super) fn stays(routes: &Routes) -> String {
    let Some(default) = routes.tunnels.iter().find(|tunnel| tunnel.object.is_none()) else {
        return String::new();
    };
    let (name, id) = (&default.tunnel.name, &default.tunnel.id);
    // The dry run gives a placeholder to a tunnel that does not exist.
    if id.is_empty() || is_placeholder_id(id) {
        return String::new();
    }
    format!(
        "The default tunnel {} ({}) stays in Cloudflare. Unless something else uses it, you can delete it in the dashboard. \
         To use it again, install with the same values, or write new ones with `kflare init --reuse --cloudflare-tunnel-name {}`.\n",
        harmless(name),
        harmless(id),
        quoted(name)
    )
}

#[cfg(test)]
mod tests {
    use super::super::tests::uninstall;
    use super::*;
    use crate::commands::init::tests::outcome;
    use crate::commands::plan::tests::clusters::{perform, with_runner};
    use crate::commands::plan::tests::published_class::{PUBLIC, behind_traefik, published, shop};
    use crate::commands::uninstall::Uninstall;

    #[test]
    fn the_tunnel_that_stays_is_named_and_serves_the_next_installation() {
        with_runner("crash", async |runner| {
            let job = uninstall(&runner.world);
            let text = stays(&job.look().await.unwrap().routes);
            assert!(text.starts_with("The default tunnel edge ("), "{text}");
            assert_eq!(job.carry_out().await.unwrap(), []);
            perform(runner, "cf disconnect tunnel edge").await;
            let advised = text.split('`').nth(1).unwrap().trim_start_matches("kflare init");
            let flags = format!("--owner-id prod {advised}");
            assert_eq!(outcome(&runner.world, &flags, &[]).await, "New prod edge example.com");
            let next = "cluster next tunnel=edge
                apply class.yaml web.yaml
                settle
                expect cf url edge https://web.example.com/ http://web.default.svc.cluster.local:80";
            perform(runner, next).await;
            assert_eq!(runner.world.cloudflare.tunnels().len(), 1);
        });
    }

    #[test]
    fn a_published_ingress_loses_its_rules_and_is_not_written() {
        for keeps_records in [false, true] {
            behind_traefik(&(published("traefik") + &shop(PUBLIC)), async |world| {
                world.crash();
                let ingress = world.kubernetes.get("Ingress", None, "shop");
                let job = Uninstall { keeps_records, ..uninstall(world) };
                assert_eq!(job.carry_out().await.unwrap(), []);
                let records = world.cloudflare.records_anywhere();
                let has_record = records.iter().any(|(_, record)| record["name"] == "shop.example.com");
                assert_eq!(
                    (has_record, world.kubernetes.get("Ingress", None, "shop")),
                    (keeps_records, ingress)
                );
                assert!(job.look().await.unwrap().is_empty());
            });
        }
    }

    #[test]
    fn a_tunnel_that_is_gone_is_not_said_to_stay() {
        with_runner("crash\ncf disconnect tunnel edge\ncf delete tunnel edge", async |runner| {
            assert_eq!(stays(&uninstall(&runner.world).look().await.unwrap().routes), "");
        });
    }
}
