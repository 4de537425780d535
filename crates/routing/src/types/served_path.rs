//! Defines one host and path of a route, with the origin that serves it.

use std::sync::Arc;

use kinds::Key;
use model::path::Path;

use super::backend::UNAVAILABLE;
use super::notice::Notice;
use super::options::OriginSettings;

/// One host and path of a route, with the origin that serves it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exposure {
    /// The host. `None` matches every host.
    pub host: Option<String>,
    /// The path as declared in the route.
    pub path: Path,
    /// The regular expression for the tunnel rule's `path`. `None` matches every path.
    pub expression: Option<String>,
    /// The origin URL, or [`UNAVAILABLE`](super::backend::UNAVAILABLE).
    pub service: String,
    /// The rule's `originRequest` settings.
    pub origin: Arc<OriginSettings>,
    /// Whether this is the route's default backend, which serves the host's unmatched paths.
    pub(crate) is_default: bool,
    /// The different expressions that earlier controllers wrote for this path.
    pub(crate) former: Vec<String>,
    pub(crate) precedence: Precedence,
    /// Whether it stands for a rule that cloudflared cannot serve, and whose requests must reach no other.
    pub(crate) is_dropped: bool,
    /// Whether its requests must not be served without an Access token.
    pub(crate) is_protected: bool,
    pub behind: Option<Box<Behind>>,
}

impl Exposure {
    pub(crate) fn new(
        host: Option<String>,
        path: Path,
        service: String,
        origin: Arc<OriginSettings>,
    ) -> Self {
        let (expression, former, precedence) = (path.expression(), Vec::new(), Precedence::Normal);
        Self {
            host,
            path,
            expression,
            service,
            origin,
            is_default: false,
            former,
            precedence,
            is_dropped: false,
            is_protected: false,
            behind: None,
        }
    }
}

/// Decides between rules with the same host and path, before their age does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Precedence {
    /// It denies some of the path's requests. cloudflared cannot tell them from the others, so it denies all.
    Closing,
    /// It is on an HTTPS listener, and so wins over one that is only on an HTTP listener.
    Https,
    Normal,
    Http,
    /// It only diverts some of the path's requests, as a canary does, so any other rule wins.
    Yielding,
}

/// What a path leads to, if its origin does not say.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Behind {
    /// The origin is another controller, which passes the requests to this Service.
    Controller(Key),
    /// The path answers 503, because its requests would reach another controller's route.
    Closed(Closure),
}

/// Why a path is closed for another controller's route.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Closure {
    /// That route is not published, which is no fault. The text names it.
    Unpublished(String),
    /// That route keeps visitors out in a way that kflare cannot enforce.
    Restricted(Notice),
    /// That route would get the requests for a path that is published.
    Taken(Notice),
}

impl Exposure {
    /// Returns a copy that answers 503. As for a dropped rule, `..` and `//` must not lead around it.
    pub(crate) fn closed(&self, closure: Closure) -> Self {
        Self {
            expression: self.expression.clone(),
            is_dropped: true,
            behind: Some(Box::new(Behind::Closed(closure))),
            ..Self::new(self.host.clone(), self.path.clone(), UNAVAILABLE.to_owned(), OriginSettings::none())
        }
    }

    /// Names the Service or the host that its requests reach, without a port. `None` if it does not forward.
    pub(crate) fn backend(&self) -> Option<String> {
        let (_, origin) = self.service.split_once("://")?;
        match self.behind.as_deref() {
            Some(Behind::Controller(service)) => Some(service.to_string()),
            _ => origin.split(':').next().map(str::to_owned),
        }
    }

    pub(crate) fn closure(&self) -> Option<&Closure> {
        match self.behind.as_deref()? {
            Behind::Closed(closure) => Some(closure),
            Behind::Controller(_) => None,
        }
    }

    /// The Warning for its route, if it is closed for another.
    pub(crate) fn closure_warning(&self) -> Option<&Notice> {
        match self.closure()? {
            Closure::Restricted(warning) | Closure::Taken(warning) => Some(warning),
            Closure::Unpublished(_) => None,
        }
    }
}
