//! `kflare uninstall --keep-cloudflare`: removes kflare's finalizers, so that what it managed can be deleted from the
//! cluster without an operator. It has no Cloudflare client, and reads only the metadata of Secrets.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::{Context, bail};
use k8s_openapi::api::core::v1::Secret;
use kinds::resource::Meta;
use kinds::{Key, Resource, names};
use kube::api::{ApiResource, ListParams, Patch, PatchParams};
use kube::{Api, Client, ResourceExt};
use model::namespace_owner;
use operator::Config;
use operator::cache::object::{self, Object, connector_resource, watched_resource};
use operator::cache::scope::{self, Scope};
use routing::connector::Target;
use routing::source::gateway::objects::GATEWAY;
use routing::source::ingress::{INGRESS, INGRESS_CLASS};
use routing::types::{Selection, Watched};
use serde_json::json;

use super::ROUNDS_MAX;
use crate::cluster::{Installation, Snapshot, leader, list};
use crate::preview::leftovers::Coverage;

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
    pub(super) lease: Key,
    pub(super) coverage: Coverage,
}

impl Finalizers<'_> {
    /// Whether the flags leave nothing to another installation.
    fn covers_cluster(&self) -> bool {
        self.config.scope == Scope::default() && self.coverage == Coverage::AllTunnels
    }

    /// Fails while an operator runs. It would restore the finalizers, and a deletion would then reach Cloudflare.
    pub(super) async fn ensure_stopped(&self) -> anyhow::Result<()> {
        if let Some(leader) =
            leader::running(self.client, self.server, &self.lease, self.covers_cluster()).await?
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
        let snapshot =
            Snapshot::read(client, server, Installation::new(self.lease.clone(), self.config.clone()))
                .await?;
        let has_resources = self.coverage == Coverage::AllTunnels;
        let resources = kinds::KINDS.iter().rev().filter(|_| has_resources);
        let mut needed =
            resources.clone().map(|kind| kind.name).chain([INGRESS_CLASS.kind, INGRESS.kind, GATEWAY.kind]);
        if let Some(error) = needed.find_map(|kind| snapshot.unread.get(kind)) {
            return Err(error.clone().into());
        }
        let held = |of, it: &Resource| Held { of, metadata: it.metadata.clone() };
        let ingresses = snapshot.ingresses().into_iter().filter(|(selection, it)| self.covers(selection, it));
        let mut found = Vec::from_iter(ingresses.map(|(_, it)| held(watched_resource(INGRESS), it)));
        let is_shared = !has_resources || !scope.selector.is_null();
        for ((kind, _), object) in snapshot.gateways.clone().for_uninstall(is_shared)?.objects {
            found.extend(
                Watched::of(kind)
                    .map(|of| Held { of: watched_resource(of), metadata: object::meta(object.metadata) }),
            );
        }
        for kind in resources {
            found.extend(snapshot.all(kind.name).map(|it| held(object::api_resource(kind), it)));
        }
        if has_resources {
            let shared_tokens = snapshot.excluded.iter().filter_map(|(kind, it)| kind.secret?.protected(it));
            let shared_tokens = BTreeSet::from_iter(shared_tokens);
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
            names::gateway::GROUP => {
                self.config.routing.as_ref().and_then(|it| it.sources.gateway_controller.as_deref())
                    == Some(finalizer)
            }
            _ => FINALIZERS.contains(&finalizer),
        }
    }

    /// Whether an Ingress is not left to another installation. None serves an Ingress without a class.
    fn covers(&self, selection: &Selection, ingress: &Resource) -> bool {
        match selection {
            Selection::DefaultTunnel | Selection::ClassMissing => true,
            Selection::Foreign => {
                let class = ingress
                    .spec_str("/ingressClassName")
                    .or(ingress.annotation(names::ingress::LEGACY_CLASS));
                class.is_none() || self.covers_cluster()
            }
            _ => self.coverage == Coverage::AllTunnels,
        }
    }

    /// Takes the Namespace out of the owners of what these resources generated, so that Kubernetes deletes it with them. A
    /// resource that is already being deleted may be about to be applied again, so its cloudflared stays.
    pub(super) async fn restore_garbage_collection(&self, found: &[Held]) -> anyhow::Result<()> {
        let issues = |it: &&Held| kinds::kind(&it.of.kind).is_some_and(|kind| kind.issued.is_some());
        let owners =
            Vec::from_iter(found.iter().filter(issues).filter(|it| it.metadata.deletion_timestamp.is_none()));
        for namespace in BTreeSet::from_iter(owners.iter().map(|it| &it.metadata.namespace)) {
            for target in Target::ALL {
                let api: Api<Object> =
                    Api::namespaced_with(self.client.clone(), namespace, &connector_resource(target));
                for object in api.list_metadata(&ListParams::default()).await? {
                    let (name, mut references) = (object.name_any(), object.owner_references().to_vec());
                    let is_generated =
                        references.iter().any(|it| owners.iter().any(|held| held.metadata.uid == it.uid));
                    references.retain(|it| it.kind != namespace_owner::KIND);
                    if is_generated && references.len() < object.owner_references().len() {
                        let patch = Patch::Merge(json!({ "metadata": { "ownerReferences": references } }));
                        api.patch_metadata(&name, &PatchParams::default(), &patch).await?;
                    }
                }
            }
        }
        Ok(())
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
    use crate::commands::plan::tests::{apply, gateways, in_world};

    async fn release(world: &World, flags: &str) -> anyhow::Result<Vec<String>> {
        let line =
            Cli::try_parse_from(format!("kflare uninstall --keep-cloudflare {flags}").split_whitespace())?;
        let Command::Uninstall(arguments) = line.command else { panic!("{flags}") };
        let client = world.ways().0;
        let (found, coverage) = crate::commands::uninstall::settings((&client, ""), &arguments).await?;
        let config = found.config(found.flags.ingress.dry_run_config(&found.namespace, false)?);
        let lease = Key::new(&found.namespace, found.flags.scope.leader_election_id);
        let finalizers = Finalizers { client: &client, server: "", config: &config, lease, coverage };
        finalizers.ensure_stopped().await?;
        let found = finalizers.find().await?;
        let kinds = found.iter().map(|held| held.of.kind.clone()).collect();
        finalizers.restore_garbage_collection(&found).await?;
        finalizers.remove(found).await.map(|()| kinds)
    }

    #[test]
    fn a_generated_secret_goes_with_its_resource_once_kflare_is_gone() {
        in_world(Options::default(), async |world| {
            apply(world, include_str!("../../../../../deploy/samples/turnstile_widget.yaml"));
            world.start();
            world.settle().await;
            world.crash();
            let secret = || world.kubernetes.get("Secret", None, "signup");
            assert_eq!(secret().unwrap()["metadata"]["ownerReferences"][1]["kind"], "Namespace");
            release(world, "").await.unwrap();
            world.kubernetes.delete("TurnstileWidget", None, "signup").unwrap();
            assert_eq!(secret(), None);
        });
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
    fn only_the_named_installation_supplies_its_settings() {
        in_world(gateways::options(), async |world| {
            gateways::serve_both(world, "").await;
            let other =
                ["--leader-election-id=b", "--gateway-controller-name=kflare.dev/b", "--watch-selector=a=b"];
            apply(world, &crate::commands::plan::tests::settings::deployment(&other).to_string());
            assert_eq!(release(world, "--leader-election-id=b").await.unwrap(), [""; 0]);
            assert!(
                release(world, "-n kflare-system")
                    .await
                    .unwrap_err()
                    .to_string()
                    .contains("another operator")
            );
            // A scope counts wherever the container gets it from.
            let mut scoped = crate::commands::plan::tests::settings::deployment(&[
                "--watch-namespaces=$(OWN)",
                "--controller-class=b",
            ]);
            let container = &mut scoped["spec"]["template"]["spec"]["containers"][0];
            container["command"] =
                json!([vec![json!("kflare")], container["args"].take().as_array().unwrap().clone()].concat());
            container["env"] =
                json!([{"name": "OWN", "valueFrom": {"fieldRef": {"fieldPath": "metadata.namespace"}}}]);
            apply(world, &scoped.to_string());
            assert_eq!(release(world, "").await.unwrap(), ["CloudflareAccount", "Secret"]);
            scoped["spec"]["template"]["spec"]["containers"][0]["envFrom"] =
                json!([{"secretRef": {"name": "gone"}}]);
            apply(world, &scoped.to_string());
            assert!(
                release(world, "")
                    .await
                    .unwrap_err()
                    .to_string()
                    .contains("kflare-system/gone does not exist")
            );
        });
    }

    #[test]
    fn only_the_finalizers_of_a_stopped_installation_are_removed() {
        in_world(Options { ingress: Some(String::new()), ..Options::default() }, async |world| {
            apply(world, include_str!("../../../../../scenarios/dns_record/zone.yaml"));
            apply(world, include_str!("../../../../../scenarios/ingress/class.yaml"));
            apply(world, include_str!("../../../../../scenarios/ingress/web.yaml"));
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
