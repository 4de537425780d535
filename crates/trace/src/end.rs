//! Names what takes a request in the end, whether that works or not.

use model::MemberId;
use routing::index::TunnelSource;

use crate::resource::WrittenRule;
use crate::rule::TracedRule;

/// Where a request ends.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum End {
    /// The name does not resolve.
    Unresolved,
    /// It resolves to an address that is not the proxy's.
    DnsOnly,
    /// The proxy passes it to a server, to the product of a custom domain, or to another cluster.
    Origin,
    Worker,
    Rule(Box<MatchedRule>),
    /// Its tunnel has no rule that matches.
    NoRule,
    /// It was not followed into its tunnel, because the host's routes ask for other paths.
    Unrouted,
    Unknown,
}

/// The rule of a tunnel that takes a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MatchedRule {
    /// Its tunnel.
    pub tunnel: TunnelSource,
    /// Empty if it matches every host.
    pub host: String,
    /// Its regular expression.
    pub path: Option<String>,
    /// As cloudflared gets it.
    pub service: String,
    /// Whether cloudflared requires a token of Access.
    pub checks_token: bool,
    /// The object whose manifest asks for the request, and the position of that rule among the manifests' rules.
    pub declared: Option<(MemberId, usize)>,
}

impl End {
    pub(super) fn at_declared(rule: &TracedRule) -> Self {
        Self::Rule(Box::new(MatchedRule {
            tunnel: rule.tunnel.clone(),
            host: rule.host.clone(),
            path: rule.path.clone(),
            service: rule.service.clone(),
            checks_token: rule.audiences.is_some(),
            declared: rule.route.clone().map(|route| (route, rule.position)),
        }))
    }

    /// `asked` is the manifests' rule for the same request.
    pub(super) fn at_live(tunnel: &TunnelSource, rule: &WrittenRule, asked: Option<&TracedRule>) -> Self {
        Self::Rule(Box::new(MatchedRule {
            tunnel: tunnel.clone(),
            host: rule.host.clone(),
            path: rule.path.clone(),
            service: rule.service.clone(),
            checks_token: rule.audiences.is_some(),
            declared: asked.and_then(|asked| Some((asked.route.clone()?, asked.position))),
        }))
    }
}
