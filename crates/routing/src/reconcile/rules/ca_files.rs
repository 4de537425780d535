//! Checks the files in `kflare.dev/ca-pool` against the ConfigMaps and Secrets that cloudflared mounts.

use std::collections::BTreeSet;

use cf_api::budget::Class;
use kinds::Key;
use kinds::json::as_items;
use model::NextCheck;
use model::limits::POLL_INTERVAL_MIN;
use serde_json::Value;

use super::Rules;
use crate::connector::FileSource;
use crate::index::TunnelSource;
use crate::reconcile::step::{Flow, end};
use crate::reconcile::unit::UnitContext;
use crate::reconcile::{Answers, ClusterQuery};
use crate::types::RoutingConfig;
use crate::types::ca_files::{CaFiles, CaProblem, ca_file};

impl Rules {
    /// Stores the problems of the files. If they have changed, the snapshot is outdated, and the reconcile begins again.
    pub(super) fn check_ca_files(&mut self, seen: &Answers, cx: &mut UnitContext<'_>) -> Flow<()> {
        // A preview knows nothing of cloudflared.
        if cx.index.is_preview() {
            return Ok(());
        }
        let files = self.ca_problems(&cx.index.settings().config, seen)?;
        if files.0.keys().any(|file| files.is_missing(file)) {
            // No watch reports that the key has been added.
            self.next = NextCheck::After(POLL_INTERVAL_MIN, Class::Drift);
        }
        let Some(last) = self.last(cx.index).filter(|last| last.ca_files != files) else { return Ok(()) };
        last.ca_files = files;
        cx.index.changed_everywhere(cx.wakes);
        end(NextCheck::Wait)
    }

    fn ca_problems(&self, config: &RoutingConfig, seen: &Answers) -> Flow<CaFiles> {
        let live: BTreeSet<&str> =
            self.live_rules().iter().filter_map(|rule| rule["originRequest"]["caPool"].as_str()).collect();
        let routes = self.exposed.iter().filter(|one| !one.is_elsewhere);
        let named = Vec::from_iter(routes.filter_map(|one| Some((ca_file(one)?, &*one.route.key.namespace))));
        let namespace = match &self.source {
            TunnelSource::Default | TunnelSource::Previous(_) => &*config.namespace,
            TunnelSource::Tunnel(key) => &*key.namespace,
        };
        let mut problems = CaFiles::default();
        for file in named.iter().map(|(file, _)| *file).chain(live.iter().copied()).collect::<BTreeSet<_>>() {
            let is_vouched_for = live.contains(file)
                || named
                    .iter()
                    .any(|(other, namespace)| *other == file && !config.trusted.is_tenant(namespace));
            let unproven = (!is_vouched_for).then_some(CaProblem::Unproven);
            let problem = match config
                .connector
                .as_ref()
                .map_or(FileSource::Unknown, |connector| connector.source_of(file))
            {
                FileSource::Listed => None,
                FileSource::Unknown => unproven,
                FileSource::Key { kind, name, key } => {
                    let object = Key::new(namespace, name);
                    let missing = CaProblem::Missing(format!("{kind} {object}"));
                    match seen.cluster(ClusterQuery::Keys(kind, object))? {
                        Value::Null => unproven,
                        // Running Pods keep the files of a deleted object.
                        Value::Bool(_) => (!live.contains(file)).then_some(missing),
                        keys => as_items(keys).iter().all(|other| other != key).then_some(missing),
                    }
                }
            };
            problems.0.extend(problem.map(|problem| (file.to_owned(), problem)));
        }
        Ok(problems)
    }
}
