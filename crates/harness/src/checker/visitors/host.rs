//! A host, and the requests that the manifests want it to serve.

use std::rc::Rc;

use kinds::names::{self, routing};
use serde_json::Value;

use super::super::nginx_model::is_canary;
use crate::checker::object::{annotation, is_going, key};

/// A path that no manifest names.
pub const UNNAMED_PATH: &str = "/elsewhere";

/// Whether kflare is meant to make an object work. One that is deleted or observed promises nothing.
pub(super) fn is_wanted(object: &Value) -> bool {
    !is_going(object) && annotation(object, names::MANAGEMENT_POLICY) != "observe"
}

/// The paths to request for a path of a manifest. There are none for an expression that is more than plain
/// text.
pub fn samples(path: &str, path_type: &str) -> Vec<String> {
    let is_plain =
        |path: &str| path.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"/-_.".contains(&byte));
    let path = match path_type {
        "Exact" | "Prefix" | "PathPrefix" => path,
        _ => path
            .trim_start_matches('^')
            .trim_end_matches("(/|$)")
            .trim_end_matches(".*")
            .trim_end_matches('$'),
    };
    let path = if path.is_empty() { "/" } else { path };
    let has_dot_segment = path.split('/').any(|segment| [".", ".."].contains(&segment));
    if !path.starts_with('/') || !is_plain(path) || path.contains("//") || has_dot_segment {
        Vec::new()
    } else if path_type.ends_with("Prefix") {
        vec![path.to_owned(), format!("{}{UNNAMED_PATH}", path.trim_end_matches('/'))]
    } else {
        vec![path.to_owned()]
    }
}

/// What should answer a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Backend {
    /// One of these Services, by namespace and name.
    Services(Vec<(String, String)>),
    /// The address of a published Gateway.
    Address(String),
    /// Whatever the rule for the path names.
    Rule,
    /// Whatever the host leads to, because the object that asks for it exists in Cloudflare.
    Host,
    /// Nothing in particular. The path is another controller's, so kflare may close it while the host stays up.
    OfOtherRoute,
    /// A Worker.
    Worker,
    /// Something that does not exist in Cloudflare, or that a plain request cannot select.
    Unreachable,
}

/// A path that a manifest asks for.
#[derive(Clone, Debug)]
pub struct Request {
    pub path: String,
    pub backend: Backend,
    /// The manifest.
    pub object: Rc<Value>,
    /// Whether a failure of this request must count as an outage.
    pub is_required: bool,
}

/// What the manifests ask of one host.
#[derive(Debug, Default)]
pub struct Host {
    /// The paths of routes and tunnel configurations.
    pub(super) paths: Vec<Request>,
    /// The records, load balancers and custom domains, which ask for no particular path.
    pub(super) wholes: Vec<Request>,
    /// Whether any manifest asks kflare to make the name resolve.
    pub(super) asks_for_record: bool,
    /// Whether a manifest has a rule for the host, even one with a fixed status.
    pub(super) has_rules: bool,
}

impl Host {
    /// A host that kflare knows from a source that this module does not read.
    pub(super) fn unrequested() -> Self {
        let request = Request {
            path: "/".to_owned(),
            backend: Backend::Rule,
            object: Rc::default(),
            is_required: false,
        };
        Self { paths: vec![request], ..Self::default() }
    }

    /// The paths that must be served, whichever of the manifests that ask for the host has its record.
    pub fn required_paths(&self) -> impl Iterator<Item = &str> {
        let all = self.paths.iter().chain(self.wholes.iter().filter(|_| self.paths.is_empty()));
        all.filter(|request| request.is_required).map(|request| request.path.as_str())
    }

    /// Whether a manifest that is meant to work asks for any path of the host.
    pub fn is_asked(&self) -> bool {
        self.paths.iter().chain(&self.wholes).any(|request| is_wanted(&request.object))
    }

    /// Whether an object of another namespace than this one asks for the host.
    pub(super) fn has_other_namespace(&self, namespace: &str) -> bool {
        self.paths.iter().chain(&self.wholes).any(|request| key(&request.object).0 != namespace)
    }

    /// Adds the default backends of Ingresses without a host. They get what the hosts of their namespace leave unmatched.
    pub(super) fn add_hostless(&mut self, hostless: &[Request]) {
        if self.paths.iter().any(|own| own.path == UNNAMED_PATH) {
            return;
        }
        let namespaces = Vec::from_iter(self.paths.iter().map(|own| key(&own.object).0));
        let defaults = hostless.iter().filter(|request| request.path == UNNAMED_PATH);
        self.paths.extend(defaults.filter(|request| namespaces.contains(&key(&request.object).0)).cloned());
    }

    /// A canary asks only for a share of the requests, so it is also served by the backends of the host's other routes.
    pub(super) fn share_with_canaries(&mut self) {
        let mut stable = Vec::new();
        for request in self.paths.iter().filter(|request| !is_canary(&request.object)) {
            if let Backend::Services(services) = &request.backend {
                stable.extend_from_slice(services);
            }
        }
        for request in self.paths.iter_mut().filter(|request| is_canary(&request.object)) {
            if let Backend::Services(services) = &mut request.backend {
                services.extend_from_slice(&stable);
            }
        }
    }

    pub fn requests(&self) -> impl Iterator<Item = &Request> {
        // A host is served if one of its records is. The paths then show the rest of the way.
        let is_present = self.wholes.iter().any(|request| request.backend == Backend::Host);
        let wholes = self.wholes.iter().filter(move |request| match request.backend {
            Backend::Host => self.paths.is_empty(),
            _ => !is_present || request.object["kind"] != routing::RECORD_KIND,
        });
        self.paths.iter().chain(wholes)
    }
}
