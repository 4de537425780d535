//! An in-memory Kubernetes API server, for in-process clients and for kubectl over a loopback port.
//!
//! kflare's own kinds are not built in. They are installed as CRDs, as in a real cluster.
//!
//! Not simulated: conversion webhooks, authorisation (every request is allowed) and nodes (Pods stay Pending).

mod admit;
mod age;
mod applying;
mod authorization;
mod builtins;
mod cells;
mod controllers;
mod conversion;
mod crd;
mod delete;
mod direct;
mod discovery;
mod document;
mod faulty;
mod field_error;
pub mod gateway_crds;
mod golang;
mod handlers;
mod history;
mod identity;
mod kinds;
mod labels;
mod names;
mod openapi;
mod openapi_types;
mod operations;
mod ownership;
mod patch;
mod precondition;
mod present;
mod protobuf;
mod read;
mod resource;
mod scale;
pub mod schema;
mod selector;
mod service;
mod shared_crds;
mod status;
mod store;
mod strategic;
mod table;
mod tracking;
mod types;
mod uri;
mod watch;
mod workloads;
mod write;

use std::fmt;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bytes::Bytes;

pub use history::{Author, Version};
pub use service::KubernetesService;
pub use shared_crds::SharedCrds;
pub use status::{Details, Reason, Status, StatusCause};

use crate::clock::Clock;
use crate::fault::Faults;
use crate::request_log::RequestLog;
use crate::stale_reads::Recall;
use service::Call;
use store::State;

struct Inner {
    clock: Clock,
    faults: Faults,
    log: RequestLog,
    state: Mutex<State>,
    watchers: AtomicUsize,
    /// Writes that a fault holds back until the next list of their collection.
    late: Mutex<Vec<Call>>,
    /// What reads were answered.
    recall: Recall<(Option<&'static str>, Bytes)>,
}

/// A Kubernetes API server. Clones are the same server.
#[derive(Clone)]
pub struct ApiServer {
    inner: Arc<Inner>,
}

impl fmt::Debug for ApiServer {
    /// Says nothing of what is stored: it may be secret.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ApiServer").finish_non_exhaustive()
    }
}

impl ApiServer {
    /// A server with the namespaces `default` and `kube-system`. The seed decides uids and generated names.
    #[must_use]
    pub fn new(clock: Clock, seed: u64) -> Self {
        let inner = Inner {
            clock,
            faults: Faults::default(),
            log: RequestLog::default(),
            state: Mutex::new(State::new(seed)),
            watchers: AtomicUsize::new(0),
            late: Mutex::default(),
            recall: Recall::default(),
        };
        let server = Self { inner: Arc::new(inner) };
        server.bootstrap();
        server
    }

    /// Leaves `managedFields` out of what is written from now on: to find who set a field is a third of a write's work,
    /// which a simulation of thousands of worlds need not pay for.
    pub fn forget_owners(&self) {
        self.state().tells_owners = false;
    }

    /// Keeps later watches open past their timeout, with few bookmarks. In virtual time, renewing idle watches is a third of
    /// the work of a test.
    pub fn keep_watches_open(&self) {
        self.state().keeps_watches_open = true;
    }

    /// What goes wrong, and where.
    #[must_use]
    pub fn faults(&self) -> &Faults {
        &self.inner.faults
    }

    /// The requests so far.
    #[must_use]
    pub fn log(&self) -> &RequestLog {
        &self.inner.log
    }

    /// The version of the last write.
    #[must_use]
    pub fn resource_version(&self) -> u64 {
        self.state().version
    }

    /// Watches that are open.
    #[must_use]
    pub fn watchers(&self) -> usize {
        self.inner.watchers.load(Ordering::Relaxed)
    }

    /// The server as a tower service, for a client in process or `serve::on_loopback`.
    #[must_use]
    pub fn service(&self) -> KubernetesService {
        KubernetesService::new(self.clone())
    }

    /// The path of the collection that an object of this type belongs to, if the type is served.
    #[must_use]
    pub fn collection_path(&self, api_version: &str, kind: &str, namespace: &str) -> Option<String> {
        let endpoint = self.state().registry.for_object(api_version, kind)?;
        let root = if endpoint.group.is_empty() { "api" } else { "apis" };
        let scope =
            if endpoint.resource.namespaced { format!("namespaces/{namespace}/") } else { String::new() };
        Some(format!("/{root}/{}/{scope}{}", endpoint.api_version(), endpoint.resource.plural))
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.inner.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
