//! Reads the objects that DNSPublishers and DNSRecords use.

use std::collections::{BTreeMap, BTreeSet};

use kinds::table::{Lifecycle, Source};
use kinds::{Key, Kind, Resource};
use kube::Client;
use model::followed::{CONTENT, placeholder};
use model::{Lookup, MemberId};
use operator::cache::object::Object;
use operator::reconcile::gather::read_input;
use routing::publisher::sources::{PUBLIC, unlisted, uses};
use routing::publisher::{ConfigMaps, Sources, source_kinds};

use super::{ClusterError, list};

/// The sources as the operator has them, and the whole objects.
#[derive(Debug, Default)]
pub(crate) struct Used {
    pub(crate) sources: Sources,
    pub(crate) objects: BTreeMap<(&'static str, Key), Object>,
}

impl Used {
    /// Lists the kinds that these resources use. Without a cluster, they have no objects.
    ///
    /// Only the operator looks up the public address, so it is taken from the status of a record that follows it.
    pub(crate) async fn read(
        cluster: Option<(&Client, &str)>,
        namespaces: &BTreeSet<String>,
        resources: &[(&Kind, &Resource)],
    ) -> Result<Self, ClusterError> {
        let (mut used, mut kinds) = (Self::default(), BTreeMap::new());
        used.sources.is_partial = cluster.is_none();
        for (kind, resource) in resources {
            let all = uses(kind, resource);
            for (name, _) in &all {
                let address: &mut Option<&str> = kinds.entry(*name).or_default();
                *address = address.or(resource.status[CONTENT].as_str());
            }
            if kind.lifecycle == Lifecycle::Publishing {
                let config_maps = config_maps(cluster.map(|(client, _)| client), kind, resource).await;
                used.sources.config_maps.insert(resource.key(), config_maps);
            }
            used.sources.set_uses(&MemberId { kind: kind.name, key: resource.key() }, all);
        }
        for (name, address) in kinds {
            let Some(of) = source_kinds::kind(name).filter(|_| !PUBLIC.contains(&name)) else {
                used.sources.set_public(name, Ok(address.unwrap_or(placeholder(name)).to_owned()));
                continue;
            };
            let found = match cluster {
                Some((client, server)) => list::watched(client, server, of, namespaces).await,
                None => Ok(Vec::new()),
            };
            let found = match found {
                Ok(found) => Ok(found),
                Err(ClusterError::MissingCrds(_)) => Err(unlisted(of, 404)),
                Err(error @ ClusterError::ReadOnlyForbidden { .. }) => Err(error.to_string()),
                Err(error) => return Err(error),
            };
            let mut held = BTreeSet::new();
            for object in found.iter().flatten() {
                let resource = Resource::from(object.clone());
                held.insert(resource.key());
                used.objects.insert((name, resource.key()), object.clone());
                used.sources.take(name, &resource.key(), Some(resource));
            }
            used.sources.listed(name, found.map(|_| &held));
        }
        Ok(used)
    }
}

/// Reads the ConfigMaps that a DNSPublisher names.
async fn config_maps(client: Option<&Client>, kind: &Kind, publisher: &Resource) -> ConfigMaps {
    let mut found = BTreeMap::new();
    if let Some(client) = client {
        for (_, key) in kind.inputs.iter().flat_map(|input| input.targets(publisher)) {
            let data = read_input(client, Source::ConfigMap, &key).await;
            found.insert(key, data);
        }
    }
    ConfigMaps::parse(publisher, |key| found.get(key).cloned().unwrap_or(Lookup::Missing))
}
