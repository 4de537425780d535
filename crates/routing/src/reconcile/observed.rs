//! Defines the reads of a routing reconcile, and holds their answers.
//!
//! Each accessor returns the answer, the read to perform first, or the error that ends the reconcile. A failed read is
//! therefore never mistaken for an absent object.

use std::collections::BTreeMap;
use std::sync::Arc;

use cf_api::budget::Class;
use cf_api::error::Class as ErrorClass;
use cf_api::items::Items;
use cf_api::request::{Method, Request};
use kinds::table::Paging;
use model::registry::{self, Registry};
use model::{CredId, MemberId, Outcome, Read, ReadFault, ReadResponse, ReadTarget};
use serde_json::Value;

use super::ReconcileError;
use super::acts::{self, Writer};
use super::step::{Flow, NextStep};
use crate::index::TunnelSource;

/// Cloudflare's error code for a tunnel that has never had a configuration.
pub const NO_CONFIGURATION: i64 = 1055;

/// The page size for tunnels and zones, which is the API's maximum for zones.
pub(crate) const PAGE: u32 = 50;

/// The page size for all tunnels of an account, which is the API's maximum, so that each poll takes one request.
pub const ALL_TUNNELS_PAGE: u32 = 1_000;

/// The page size for DNS records, so that nearly every zone takes one request.
pub(crate) const RECORDS_PAGE: u32 = 5_000;

/// The metric label `controller` of a read that the token need not be allowed. The alert for a rejected token leaves it out.
const OPTIONAL_READER: &str = "hostcheck";

/// Something that a reconcile needs to read.
#[derive(Debug)]
pub enum Query {
    /// The credentials of a tunnel. There is no fallback to another tunnel's token.
    Access(TunnelSource),
    /// Something in Cloudflare, with the request that reads it.
    Cloudflare(Endpoint, Box<Read>),
    /// Something in Kubernetes that is not cached.
    Cluster(ClusterQuery),
    /// The ownership registry of an account, after this request has been met.
    Registry(String, RegistryStage, Box<registry::RegistryRequest>),
}

/// How far a reconcile has got with the ownership registry. Each stage includes the earlier ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum RegistryStage {
    /// It has what the operator last saw.
    Cached,
    /// It has read it.
    Read,
    /// It has written its entries.
    Written,
}

/// A Cloudflare endpoint within the account.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Endpoint {
    /// The tunnels with this name, including deleted ones.
    Tunnels(String),
    /// All tunnels that are not deleted.
    AllTunnels,
    /// The tunnel with this ID.
    Tunnel(String),
    /// The configuration of the tunnel with this ID.
    Configuration(String),
    /// The cloudflared processes that are connected to the tunnel with this ID.
    Connections(String),
    /// The token of the tunnel with this ID.
    Token(String),
    /// The private networks that are routed through the tunnel with this ID.
    PrivateNetworks(String),
    /// The private hostnames that are routed through the tunnel with this ID.
    PrivateHostnames(String),
    /// All zones.
    Zones,
    /// The DNS records of the zone with this ID.
    Records(String),
    /// The setting Always Use HTTPS of the zone with this ID.
    AlwaysHttps(String),
}

/// A read from Kubernetes. Its answer is null if the object does not exist.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ClusterQuery {
    /// The name of a Deployment that runs STRRL's ingress controller.
    Predecessor,
    /// The annotations of kflare's Lease.
    Lease,
    /// The ID of the tunnel whose token is in the connector Secret or Deployment of STRRL's ingress controller.
    StrrlTunnel,
    /// Whether uncached lists of routes and classes match the cache as it was at this change counter.
    IsCacheCurrent(u64),
    /// The `managedFields` of the route being reconciled.
    ManagedFields,
    /// Whether this Secret exists and holds a certificate and its key. Null if kflare may not read it.
    HasCertificate(kinds::Key),
    /// The keys of the ConfigMap or Secret of this kind. False if it does not exist, and null if kflare may not read it.
    Keys(&'static str, kinds::Key),
}

/// The answer to a [`Query`].
#[derive(Debug)]
pub enum Answer {
    /// The answer to [`Query::Access`].
    Access(Result<Access, ReconcileError>),
    /// The answer to [`Query::Cloudflare`].
    Cloudflare(Endpoint, ReadResponse),
    /// The answer to [`Query::Cluster`].
    Cluster(ClusterQuery, Result<Value, ReconcileError>),
    /// The answer to [`Query::Registry`].
    Registry(RegistryStage, Arc<Registry>),
}

/// The account and API token that a reconcile uses.
#[derive(Clone, Debug)]
pub struct Access {
    /// The Cloudflare account ID.
    pub account: String,
    /// Identifies the token without revealing it.
    pub cred: CredId,
    /// Describes the token in error messages.
    pub whose: String,
}

/// The answers that one reconcile has got.
#[derive(Debug)]
pub struct Answers {
    pub(super) member: MemberId,
    pub(super) class: Class,
    access: Option<Result<Access, ReconcileError>>,
    cloudflare: BTreeMap<Endpoint, ReadResponse>,
    /// The responses with one object. They are shared, because a tunnel's rules can take megabytes.
    pub(super) objects: BTreeMap<Endpoint, Arc<Value>>,
    cluster: BTreeMap<ClusterQuery, Result<Value, ReconcileError>>,
    registry: Option<(RegistryStage, Arc<Registry>)>,
}

impl Answers {
    /// Starts without answers. Reads are charged to `class` of the API call budget.
    #[must_use]
    pub const fn new(member: MemberId, class: Class) -> Self {
        Self {
            member,
            class,
            access: None,
            cloudflare: BTreeMap::new(),
            objects: BTreeMap::new(),
            cluster: BTreeMap::new(),
            registry: None,
        }
    }

    /// Adds an answer.
    pub fn fold(&mut self, answer: Answer) {
        match answer {
            Answer::Access(access) => self.access = Some(access),
            Answer::Cloudflare(endpoint, ReadResponse::One(value)) => {
                drop(self.objects.insert(endpoint, Arc::new(value)))
            }
            Answer::Cloudflare(endpoint, response) => drop(self.cloudflare.insert(endpoint, response)),
            Answer::Cluster(query, value) => drop(self.cluster.insert(query, value)),
            Answer::Registry(stage, registry) => self.registry = Some((stage, registry)),
        }
    }

    /// Frees the text of a zone's records, which can take megabytes. It is parsed once, before the first write.
    pub(super) fn forget_records(&mut self) {
        self.cloudflare.retain(|endpoint, _| !matches!(endpoint, Endpoint::Records(_)));
    }

    /// The credentials of a tunnel.
    pub fn access(&self, source: &TunnelSource) -> Flow<&Access> {
        let access = self.access.as_ref().ok_or_else(|| NextStep::Read(Query::Access(source.clone())))?;
        Ok(access.as_ref().map_err(Clone::clone)?)
    }

    pub(super) fn writer(&self, source: &TunnelSource) -> Flow<Writer> {
        let Access { account, cred, .. } = self.access(source)?.clone();
        Ok(Writer { member: self.member.clone(), account, cred })
    }

    pub(super) fn cluster(&self, query: ClusterQuery) -> Flow<&Value> {
        let value = self.cluster.get(&query).ok_or(NextStep::Read(Query::Cluster(query)))?;
        Ok(value.as_ref().map_err(Clone::clone)?)
    }

    /// The newest state of the ownership registry, once the reconcile has reached `stage` by means of `request`.
    pub(super) fn registry(
        &self,
        account: &str,
        stage: RegistryStage,
        request: registry::RegistryRequest,
    ) -> Flow<&Registry> {
        let reached = self.registry.as_ref().filter(|(reached, _)| *reached >= stage);
        let query = || NextStep::Read(Query::Registry(account.to_owned(), stage, Box::new(request)));
        reached.map(|(_, registry)| &**registry).ok_or_else(query)
    }

    /// One object in Cloudflare, or `None` if it does not exist. A tunnel without a configuration has a null one.
    pub fn get(&self, source: &TunnelSource, endpoint: Endpoint, doing: &str) -> Flow<Option<&Value>> {
        if let Some(value) = self.objects.get(&endpoint) {
            return Ok(Some(value));
        }
        match self.response(source, endpoint)? {
            ReadResponse::Failed(ReadFault::Api(error)) if error.class() == ErrorClass::NotFound => {
                Ok(error.has_code(NO_CONFIGURATION).then_some(&Value::Null))
            }
            other => Err(self.unread(other, doing).into()),
        }
    }

    /// All pages of a Cloudflare list.
    pub(super) fn list(&self, source: &TunnelSource, endpoint: Endpoint, doing: &str) -> Flow<&Items> {
        match self.response(source, endpoint)? {
            ReadResponse::Many { items, .. } => Ok(items),
            other => Err(self.unread(other, doing).into()),
        }
    }

    /// Whether Cloudflare reports the tunnel with this ID as deleted. One that is not in this account may be in another.
    pub(super) fn is_deleted(&self, source: &TunnelSource, id: &str) -> Flow<bool> {
        let tunnel =
            self.get(source, Endpoint::Tunnel(id.to_owned()), "check whether a tunnel is deleted")?;
        Ok(tunnel.is_some_and(|tunnel| !tunnel["deleted_at"].is_null()))
    }

    fn response(&self, source: &TunnelSource, endpoint: Endpoint) -> Flow<&ReadResponse> {
        let Access { account, cred, .. } = self.access(source)?;
        if let Some(response) = self.cloudflare.get(&endpoint) {
            return Ok(response);
        }
        let get = |path, ids: &[&str]| Request::new(Method::Get, path, ids);
        let private_routes = |path, tunnel: &str| {
            get(path, &[account]).map(|list| list.query("tunnel_id", tunnel).query("is_deleted", "false"))
        };
        let (request, page) = match &endpoint {
            Endpoint::Tunnels(name) => (get(acts::TUNNELS, &[account])?.query("name", name), Some(PAGE)),
            Endpoint::AllTunnels => {
                (get(acts::TUNNELS, &[account])?.query("is_deleted", "false"), Some(ALL_TUNNELS_PAGE))
            }
            Endpoint::Tunnel(id) => (get(acts::TUNNEL, &[account, id])?, None),
            Endpoint::Configuration(id) => (get(acts::CONFIGURATION, &[account, id])?, None),
            Endpoint::Connections(id) => (get(acts::CONNECTIONS, &[account, id])?, None),
            Endpoint::Token(id) => (get(acts::TUNNEL_TOKEN, &[account, id])?, None),
            Endpoint::PrivateNetworks(id) => (private_routes(acts::PRIVATE_NETWORKS, id)?, Some(PAGE)),
            Endpoint::PrivateHostnames(id) => (private_routes(acts::PRIVATE_HOSTNAMES, id)?, Some(PAGE)),
            Endpoint::Zones => (get("/zones", &[])?.query("account.id", account), Some(PAGE)),
            Endpoint::Records(zone) => (get(acts::RECORDS, &[zone])?, Some(RECORDS_PAGE)),
            Endpoint::AlwaysHttps(zone) => {
                (get("/zones/{zone_id}/settings/always_use_https", &[zone])?, None)
            }
        };
        let mut member = self.member.clone();
        if matches!(endpoint, Endpoint::AlwaysHttps(_)) {
            member.kind = OPTIONAL_READER;
        }
        let read = Read {
            cred: cred.clone(),
            members: vec![member],
            what: if page.is_some() { ReadTarget::List } else { ReadTarget::Item },
            request,
            paging: page.map(Paging::Pages),
            class: self.class,
        };
        Err(NextStep::Read(Query::Cloudflare(endpoint, Box::new(read))))
    }

    fn unread(&self, response: &ReadResponse, doing: &str) -> ReconcileError {
        match response {
            ReadResponse::Failed(ReadFault::Api(error)) => {
                ReconcileError::refused(error, doing, self.whose())
            }
            ReadResponse::Failed(ReadFault::Cause(cause)) => {
                ReconcileError::fault(format!("cannot {doing}: {cause}"))
            }
            ReadResponse::One(_) | ReadResponse::Many { .. } => {
                ReconcileError::fault(format!("cannot {doing}"))
            }
        }
    }

    /// Converts the outcome of a write that failed, or may have failed.
    pub(super) fn failed(&self, outcome: &Outcome, doing: &str) -> ReconcileError {
        ReconcileError::failed(outcome, doing, self.whose())
    }

    fn whose(&self) -> &str {
        self.access.iter().flatten().next().map_or("no token", |access| &access.whose)
    }
}
