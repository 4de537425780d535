//! `kflare uninstall --keep-cloudflare`: removes kflare's finalizers, so that what it managed can be deleted from the
//! cluster without an operator. It has no Cloudflare client, and reads only the metadata of Secrets.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context, bail};
use k8s_openapi::api::core::v1::Secret;
use kinds::resource::Meta;
use kinds::{Key, Resource, names};
use kube::api::{ApiResource, Patch, PatchParams};
use kube::{Api, Client};
use operator::Config;
use operator::cache::object::{self, Object};
use operator::ingress::{Watched, watched_resource};
use operator::watch::scope::{self, Scope};
use plan::routing::source::ingress::{INGRESS, INGRESS_CLASS};
use serde_json::json;

use super::{ROUNDS_MAX, UninstallArguments};
use crate::cluster::gateways::Gateways;
use crate::cluster::{leader, list};

const FINALIZERS: [&str; 3] =
    [names::FINALIZER, names::TOKEN_PROTECTION_FINALIZER, names::ingress::FINALIZER];

/// The wait before the result is checked. An operator whose Lease was not found restores its finalizers in this time.
const RESTORE_WAIT: Duration = Duration::from_secs(2);

/// An object that has one of kflare's finalizers.
pub(super) struct Held {
    of: ApiResource,
    metadata: Meta,
}

impl Held {
    pub(super) fn title(&self) -> String {
        format!("{} {}", self.of.kind, Key::new(&self.metadata.namespace, &self.metadata.name))
    }
}

/// The finalizers of the installation that the flags describe.
pub(super) struct Finalizers<'f> {
    pub(super) client: &'f Client,
    pub(super) server: &'f str,
    pub(super) config: &'f Config,
    pub(super) arguments: &'f UninstallArguments,
}

impl Finalizers<'_> {
    /// Whether the flags leave nothing to another installation.
    fn covers_cluster(&self) -> bool {
        self.config.scope == Scope::default() && !self.arguments.default_tunnel_only
    }

    /// Fails while an operator runs. It would restore the finalizers, and a deletion would then reach Cloudflare.
    pub(super) async fn ensure_stopped(&self) -> anyhow::Result<()> {
        let lease = Key::new(&self.arguments.namespace, self.arguments.scope.lease.leader_election_id);
        if let Some(leader) = leader::running(self.client, self.server, &lease, self.covers_cluster()).await?
        {
            bail!(
                "nothing was removed, because {leader}: scale that operator to 0 replicas first. If it is another \
                 installation, pass this one's --watch-namespaces, --watch-selector or --default-tunnel-only"
            );
        }
        Ok(())
    }

    /// Lists the objects to release. Tokens come last, so that an operator can still continue after an interruption.
    pub(super) async fn find(&self) -> anyhow::Result<Vec<Held>> {
        let (client, server, scope) = (self.client, self.server, &self.config.scope);
        let classes = list::watched(client, server, INGRESS_CLASS, &scope.namespaces).await?;
        let ingresses = list::watched(client, server, INGRESS, &scope.namespaces).await?;
        let ingresses =
            ingresses.into_iter().filter(|it| list::class_of(it, &classes).is_none_or(|it| self.covers(it)));
        let mut found: Vec<Held> =
            ingresses.map(|it| Held { of: watched_resource(INGRESS), metadata: it.metadata }).collect();
        let gateways =
            Gateways::read(client, server, &scope.namespaces, self.config.ingress.as_ref()).await?;
        let is_shared = self.arguments.default_tunnel_only || !scope.selector.is_null();
        for ((kind, _), object) in gateways.for_uninstall(is_shared)?.objects {
            found.extend(
                Watched::of(kind)
                    .map(|of| Held { of: watched_resource(of), metadata: object::meta(object.metadata) }),
            );
        }
        if !self.arguments.default_tunnel_only {
            let mut shared_tokens = BTreeSet::new();
            for kind in kinds::KINDS.iter().rev() {
                for resource in
                    list::resources(client, server, kind, &scope.namespaces).await?.unwrap_or_default()
                {
                    if scope.includes(kind, &resource) {
                        found.push(Held { of: object::api_resource(kind), metadata: resource.metadata });
                    } else {
                        shared_tokens.extend(kind.secret.and_then(|secret| secret.protected(&resource)));
                    }
                }
            }
            let apis = scope::metadata_apis::<Secret>(
                client,
                scope.for_secrets(&self.config.settings.secret_namespaces),
            );
            let secrets =
                list::list(&apis, server, "secrets").await?.into_iter().map(|it| object::meta(it.metadata));
            let secrets = secrets.filter(|it| !shared_tokens.contains(&Key::new(&it.namespace, &it.name)));
            found.extend(secrets.map(|metadata| Held { of: ApiResource::erase::<Secret>(&()), metadata }));
        }
        found.retain(|held| held.metadata.finalizers.iter().any(|it| self.is_ours(&held.of, it)));
        Ok(found)
    }

    fn is_ours(&self, of: &ApiResource, finalizer: &str) -> bool {
        match of.group.as_str() {
            names::gateway::GROUP if self.covers_cluster() => {
                finalizer.starts_with(names::gateway::CONTROLLER_PREFIX)
            }
            names::gateway::GROUP => finalizer == self.arguments.ingress.gateway_controller_name,
            _ => FINALIZERS.contains(&finalizer),
        }
    }

    fn covers(&self, class: &Resource) -> bool {
        self.covers_cluster()
            || class.spec["controller"] == self.arguments.ingress.controller_class
                && (class.spec["parameters"].is_null() || !self.arguments.default_tunnel_only)
    }

    /// Removes the finalizers, until a new read finds none.
    pub(super) async fn remove(&self, mut found: Vec<Held>) -> anyhow::Result<()> {
        for _ in 0..ROUNDS_MAX {
            for held in &found {
                self.release(held)
                    .await
                    .with_context(|| format!("cannot remove the finalizer from {}", held.title()))?;
            }
            tokio::time::sleep(RESTORE_WAIT).await;
            found = self.find().await?;
            if found.is_empty() {
                return Ok(());
            }
        }
        bail!(
            "finalizers keep reappearing, so an operator is still running: stop it before you delete anything"
        )
    }

    async fn release(&self, Held { of, metadata }: &Held) -> anyhow::Result<()> {
        let api: Api<Object> = match metadata.namespace.as_str() {
            "" => Api::all_with(self.client.clone(), of),
            namespace => Api::namespaced_with(self.client.clone(), namespace, of),
        };
        let kept: Vec<_> = metadata.finalizers.iter().filter(|it| !self.is_ours(of, it)).collect();
        let patch =
            json!({ "metadata": { "resourceVersion": metadata.resource_version, "finalizers": kept } });
        let (params, patch) = (PatchParams::default(), Patch::Merge(patch));
        let request = api.patch_metadata(&metadata.name, &params, &patch);
        match tokio::time::timeout(self.config.timings.kubernetes_request, request).await? {
            // The next round sees an object that has changed.
            Err(kube::Error::Api(status)) if matches!(status.code, 404 | 409) => Ok(()),
            Err(kube::Error::Api(status)) => bail!("{}", status.message),
            outcome => Ok(outcome.map(drop)?),
        }
    }
}

#[cfg(test)]
mod tests {
    use clap::Parser;
    use harness::world::{Options, World};

    use super::*;
    use crate::command_line::{Cli, Command};
    use crate::plan::tests::{apply, gateways, in_world};

    async fn release(world: &World, flags: &str) -> anyhow::Result<Vec<String>> {
        let line = Cli::try_parse_from(format!("kflare uninstall {flags}").split_whitespace())?;
        let Command::Uninstall(arguments) = line.command else { panic!("{flags}") };
        let (client, _, mut config) = world.ways();
        arguments.scope.apply(&mut config);
        let finalizers = Finalizers { client: &client, server: "", config: &config, arguments: &arguments };
        finalizers.ensure_stopped().await?;
        let found = finalizers.find().await?;
        let kinds = found.iter().map(|held| held.of.kind.clone()).collect();
        finalizers.remove(found).await.map(|()| kinds)
    }

    #[test]
    fn gateways_and_routes_are_released_only_by_their_installation() {
        in_world(gateways::options(), async |world| {
            gateways::serve_both(world, "").await;
            let other = "--default-tunnel-only --gateway-controller-name=kflare.dev/b";
            for flags in [other, "--default-tunnel-only --leader-election-id=b"] {
                assert_eq!(release(world, flags).await.unwrap(), [""; 0]);
            }
            assert_eq!(release(world, "").await.unwrap()[..3], ["Gateway", "Gateway", "HTTPRoute"]);
            assert_eq!(world.cloudflare.records_anywhere().len(), 4);
        });
    }

    #[test]
    fn only_the_finalizers_of_a_stopped_installation_are_removed() {
        in_world(Options { ingress: Some(String::new()), ..Options::default() }, async |world| {
            apply(world, include_str!("../../../../scenarios/dns_record/zone.yaml"));
            apply(world, include_str!("../../../../scenarios/ingress/class.yaml"));
            apply(world, include_str!("../../../../scenarios/ingress/web.yaml"));
            let theirs = json!(["example.com/theirs"]);
            world
                .kubernetes
                .patch("Ingress", None, "web", json!({"metadata": {"finalizers": theirs}}))
                .unwrap();
            world.start();
            world.settle().await;
            assert!(release(world, "").await.is_err());
            world.crash();
            assert_eq!(release(world, "--watch-selector=a=b --controller-class=b").await.unwrap(), [""; 0]);
            assert_eq!(release(world, "--default-tunnel-only").await.unwrap(), ["Ingress"]);
            assert_eq!(world.kubernetes.list("Ingress")[0]["metadata"]["finalizers"], theirs);
            world.kubernetes.delete("CustomResourceDefinition", None, "tunnels.kflare.dev").unwrap();
            assert_eq!(release(world, "").await.unwrap(), ["Zone", "CloudflareAccount", "Secret"]);
        });
    }
}
