//! Gives a world further clusters on its Cloudflare. Its fields and methods are those of the cluster that was entered last,
//! but time passes for all.

use operator::config::RegistryConfig;
use sandbox::kubernetes::{ApiServer, Status};
use serde_json::Value;

use super::{Flags, GatewayApi, Options, ResourceType, World, fixture};

/// The name of a world's first cluster.
pub const FIRST_CLUSTER: &str = "main";

/// Names a cluster, and how it differs from the one that is current when it is created.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ClusterSpec {
    /// Its name.
    pub name: String,
    /// `--owner-id`.
    pub owner: Option<String>,
    /// `--registry-zone`.
    pub zone: Option<String>,
    /// `--cluster-priority`.
    pub priority: Option<i32>,
    /// `--failover`.
    pub fails_over: Option<bool>,
    /// `--cloudflare-tunnel-name`.
    pub tunnel: Option<String>,
    /// Whether `--controllers` includes `gateway`.
    pub serves_gateways: Option<bool>,
    /// `--observe-only`.
    pub observes: Option<bool>,
    /// `--instance-id`.
    pub instance: Option<String>,
    /// Whether its operator waits for `start`.
    pub is_stopped: bool,
    /// The cluster whose backup it is restored from.
    pub from: Option<String>,
}

impl ClusterSpec {
    /// Only names a cluster.
    #[must_use]
    pub fn named(name: &str) -> Self {
        Self { name: name.to_owned(), ..Self::default() }
    }

    pub fn configure(&self, flags: &mut Flags) {
        if let Some(owner) = &self.owner {
            owner.clone_into(&mut flags.registry.get_or_insert_with(registry).owner);
        }
        if let Some(registry) = &mut flags.registry {
            registry.zone = self.zone.clone().unwrap_or_else(|| registry.zone.clone());
            registry.name = Some(self.name.clone());
            registry.priority = self.priority.unwrap_or(registry.priority);
            registry.fails_over = self.fails_over.unwrap_or(registry.fails_over);
        }
        flags.tunnel = self.tunnel.clone().or(flags.tunnel.take());
        flags.settings.observes_only = self.observes.unwrap_or(flags.settings.observes_only);
        if let Some(instance) = &self.instance {
            instance.clone_into(&mut flags.settings.instance_id);
        }
    }
}

fn registry() -> RegistryConfig {
    let lease = kinds::Key::new(fixture::SECRET_NAMESPACE, kinds::names::LEASE);
    RegistryConfig { zone: "example.com".to_owned(), lease, ..RegistryConfig::default() }
}

impl World {
    /// Every cluster, beginning with the current one.
    pub fn clusters(&self) -> impl Iterator<Item = &Self> {
        std::iter::once(self).chain(&self.others)
    }

    pub(super) fn each_cluster(&mut self, change: impl Fn(&mut Self)) {
        change(self);
        self.others.iter_mut().for_each(change);
    }

    /// Makes a cluster the current one, and creates it first if it is new. Changed flags apply from its next start on.
    pub fn enter(&mut self, spec: &ClusterSpec) -> Result<(), Status> {
        let is_new = self.clusters().all(|it| it.name != spec.name);
        let backup = spec.from.as_ref().filter(|_| is_new).map(|from| {
            let found = self.clusters().find(|it| it.name == *from).map(Self::backup);
            found.ok_or_else(|| Status::bad_request(format!("from={from}: no cluster has this name")))
        });
        let backup = backup.transpose()?;
        if is_new {
            // Equal seeds would give equal UIDs, and so one identity.
            let seed =
                spec.name.bytes().fold(self.options.seed, |seed, byte| seed.rotate_left(7) ^ u64::from(byte));
            let options = Options { seed, ..self.options.clone() };
            let kubernetes = ApiServer::new(self.clock.clone(), seed);
            fixture::set(&kubernetes, &options)?;
            let new = Self::of_parts(kubernetes, self.cloudflare.clone(), self.clock.clone(), options);
            self.others.push(Self {
                name: spec.name.clone(),
                swept: self.swept,
                armed: self.swept.into(),
                ..new
            });
        }
        let (mut others, forgotten) = (std::mem::take(&mut self.others), std::mem::take(&mut self.forgotten));
        others.iter_mut().filter(|it| it.name == spec.name).for_each(|it| std::mem::swap(self, it));
        (self.others, self.forgotten) = (others, forgotten);
        spec.configure(&mut self.options.operator);
        if let Some(serves) = spec.serves_gateways {
            self.options.gateway = if serves { GatewayApi::On } else { GatewayApi::Off };
        }
        self.restore(backup.unwrap_or_default())?;
        if is_new && !spec.is_stopped {
            self.start();
        }
        Ok(())
    }

    /// Drops another cluster unless it runs, so that the checkers no longer count what it held.
    pub(crate) fn discard(&mut self, name: &str) {
        self.forgotten.extend(self.others.extract_if(.., |it| it.name == name && !it.is_running()));
    }

    /// Returns what a backup tool would save, with whatever others depend on first.
    pub fn backup(&self) -> Vec<Value> {
        let kinds = ResourceType::all().filter(|it| it.kind != "Event");
        let mut all = Vec::from_iter(kinds.flat_map(|it| self.kubernetes.list(&it.kind)));
        all.retain(|it| {
            it["spec"]["group"] != kinds::names::GROUP && it["metadata"]["deletionTimestamp"].is_null()
        });
        all.sort_by_key(|it| it["kind"] != "Namespace" && it["kind"] != "CustomResourceDefinition");
        all
    }

    /// Creates objects as Velero does: without their status, UIDs and owner references.
    pub fn restore(&self, backup: Vec<Value>) -> Result<(), Status> {
        for mut object in backup {
            let kept = ["name", "namespace", "labels", "annotations", "finalizers"];
            object.as_object_mut().map(|it| it.remove("status"));
            object["metadata"]
                .as_object_mut()
                .into_iter()
                .for_each(|it| it.retain(|field, _| kept.contains(&&**field)));
            self.kubernetes.apply(object)?;
        }
        Ok(())
    }
}
