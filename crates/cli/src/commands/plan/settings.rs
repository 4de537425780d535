//! Builds the configuration of a plan's dry run from the operator's settings.

use std::sync::Arc;

use clap::ValueEnum;
use model::message::listed;
use operator::Config;
use operator::cache::scope::Scope;

use super::PlanArguments;
use super::gaps::may_affect_hosts;
use super::overlay::Overlay;
use crate::cluster::{ClusterError, OperatorSettings, Search, Secrets};
use crate::flags::controllers::Controller;
use crate::preview::inventory::Inventory;

pub(super) struct PlanSettings {
    pub(super) config: Box<Config>,
    /// They say which operator was found, and where the plan differs from it.
    pub(super) notes: Vec<String>,
    /// Those that every plan of the cluster has, although nothing is amiss.
    pub(super) routine_notes: Vec<String>,
    /// Why they may differ from those of the operator that applies the manifests.
    pub(super) gaps: Vec<String>,
    /// Whether the operator's Deployment was found, and its default tunnel is known.
    pub(super) has_deployment: bool,
}

impl PlanSettings {
    pub(super) async fn read(
        arguments: &PlanArguments,
        cluster: Option<&Inventory>,
        is_about_routes: bool,
    ) -> anyhow::Result<Self> {
        let overrides = &arguments.overrides;
        let namespace = overrides.has("operator_namespace").then_some(arguments.operator_namespace.as_str());
        let search = Search::Nearest(namespace);
        let found = match cluster {
            None => OperatorSettings::of_flags(namespace, overrides, "")?,
            Some(it) => {
                match OperatorSettings::find((&it.client, &it.server), search, overrides, Secrets::Read).await
                {
                    // A plan is still useful beside several operators, or beside one of another version.
                    Err(error) if !error.is::<ClusterError>() => {
                        let of_flags =
                            OperatorSettings::of_flags(namespace, overrides, &format!("{error:#}"))?;
                        OperatorSettings { is_elsewhere: true, ..of_flags }
                    }
                    found => found?,
                }
            }
        };
        let has_deployment = found.deployment.is_some() && found.unread_tunnel.is_none();
        let routing =
            found.flags.ingress.dry_run_config(&found.namespace, is_about_routes && !has_deployment)?;
        let mut notes = match cluster {
            Some(_) => vec![found.summary.replace("--namespace", "--operator-namespace")],
            None => Vec::from_iter(found.variables_note.clone()),
        };
        let is_routine = found.deployment.is_some()
            && found.variables_note.is_none()
            && found.flags.scope.watch_namespaces.iter().all(String::is_empty)
            && found.flags.scope.watch_selector.as_ref().is_none_or(serde_json::Value::is_null);
        let mut routine_notes = if is_routine { notes.clone() } else { Vec::new() };
        notes.extend(
            found
                .problems
                .iter()
                .chain(&found.unread)
                .map(|it| format!("the plan lacks some of the operator's settings: {it}")),
        );
        if is_about_routes && routing.flags.is_none() {
            let note = "the operator has no default tunnel, so it serves only the classes that name a Tunnel";
            notes.push(note.to_owned());
            // A route that needs the default tunnel gets a Warning or a note of its own.
            routine_notes.push(note.to_owned());
        }
        let lacked = [Controller::Resources, Controller::Ingress].into_iter().filter(|it| found.lacks(*it));
        notes.extend(lacked.filter_map(|it| it.to_possible_value()).map(|it| {
            format!("the operator's --controllers lack {}, so it does not make those changes", it.get_name())
        }));
        let mut gaps = Vec::from_iter(
            found.unread.iter().map(|why| format!("it lacks settings of the operator: {why}")),
        );
        if found.is_elsewhere {
            gaps.extend(notes.first().cloned());
        }
        let mut config = Box::new(found.config(routing));
        // Users preview the end of observing this way, and the operator's log sends them here for its writes.
        if config.settings.observes_only && !arguments.scope.observe_only {
            Arc::make_mut(&mut config.settings).observes_only = false;
            notes.push(
                "the operator only observes, so the plan shows what it would do without --observe-only"
                    .to_owned(),
            );
        }
        Ok(Self { config, notes, routine_notes, gaps, has_deployment })
    }
}

/// Drops the operator's scope, with a note, if the manifests reach beyond it. Another operator may apply those, so they
/// must not seem to change nothing.
pub(super) fn covering(config: &Config, overlay: &mut Overlay) -> Box<Config> {
    let mut config = Box::new(config.clone());
    let excluded = overlay.world.objects.iter().filter(|(kind, it)| {
        !(config.scope.has_namespace(&it.metadata.namespace) && config.scope.includes(kind, it))
    });
    let resources = excluded
        .map(|(kind, it)| model::MemberId::new(kind, it.key()))
        .filter(|it| overlay.named.contains_key(it));
    let routes = overlay
        .traffic
        .iter()
        .flat_map(|it| it.named.keys())
        .filter(|it| !config.scope.has_namespace(&it.namespace));
    let mut edited_routes = overlay.traffic.iter().flat_map(|laid| &laid.edited);
    let is_host_edited = edited_routes.any(|route| !config.scope.has_namespace(&route.namespace))
        || resources
            .clone()
            .any(|member| overlay.edited.contains(&member) && may_affect_hosts(&member, overlay));
    let outside =
        Vec::from_iter(resources.chain(routes.map(model::RouteKey::member)).map(|id| id.to_string()));
    if !outside.is_empty() {
        config.scope = Scope::default();
        Arc::make_mut(&mut config.settings).secret_namespaces.clear();
        let note = format!(
            "the operator does not watch {}, so the plan assumes one that watches everything; select another with --operator-namespace and --leader-election-id",
            listed(&outside)
        );
        if is_host_edited {
            overlay.gaps.push(note.clone());
        }
        overlay.notes.push(note);
    }
    config
}
