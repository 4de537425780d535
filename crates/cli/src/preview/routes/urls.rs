//! Asks the trace what serves each `--url`, and an example URL for each path of the selected routes.

use std::collections::{BTreeMap, BTreeSet};

use kinds::cloudflared::Configuration;
use kinds::names::routing::CONFIGURATION_KIND;
use routing::index::TunnelSource;
use routing::index::preview::TunnelRoutes;
use routing::types::{ANY_ROUTES, Exposed, PathOutcome};
use trace::{Destination, Destinations, LoginAt, MatchedRule};

use super::{RoutingPlan, called, refusal};

/// Punctuation that is literal both in a URL path and in a regular expression.
const PLAIN: &str = "/-_~";

/// Replaces the `*` of a wildcard host in an example URL.
const ANY_LABEL: &str = "any";

/// What serves a URL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct UrlMatch {
    pub(super) url: String,
    pub(super) served: Served,
    /// The application that decides who may enter, if one covers the URL.
    pub(super) login: Option<LoginAt>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Served {
    ByRule(NumberedRule),
    /// By the Worker of the route with this name.
    ByWorker(String),
    /// By neither, for this reason.
    Otherwise(String),
}

/// The tunnel rule that matches a URL.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct NumberedRule {
    /// The tunnel's ID and display name.
    pub(super) tunnel: (String, String),
    /// The rule's position, starting at 1.
    pub(super) number: usize,
    pub(super) service: String,
    pub(super) is_protected: bool,
    /// Whether cloudflared answers 403, because the route's Access application does not cover the URL.
    pub(super) is_refused: bool,
}

/// A tunnel's planned rules. They include those of other clusters, which the trace does not count.
struct Listing<'t> {
    tunnel: &'t TunnelRoutes,
    /// By host and path.
    positions: BTreeMap<(&'t str, Option<&'t str>), usize>,
    /// Why its rules would not be written.
    obstacle: Option<String>,
}

impl<'t> Listing<'t> {
    fn new(tunnel: &'t TunnelRoutes) -> Self {
        let places =
            tunnel.rules.iter().map(|rule| (rule.host.as_deref().unwrap_or_default(), rule.path.as_deref()));
        let obstacle = if tunnel.is_others {
            Some(format!(
                "the rules of tunnel {} are not managed for {ANY_ROUTES} and will not change",
                tunnel.tunnel.name
            ))
        } else {
            refusal(tunnel)
        };
        Self { tunnel, positions: places.zip(0..tunnel.rules.len()).rev().collect(), obstacle }
    }

    fn served(&self, matched: &MatchedRule, is_refused: bool) -> Served {
        match (&self.obstacle, self.positions.get(&(matched.host.as_str(), matched.path.as_deref()))) {
            (Some(why), _) => Served::Otherwise(why.clone()),
            (None, None) => Served::Otherwise("the rule of its route would not be written".to_owned()),
            (None, Some(position)) => {
                let rule = &self.tunnel.rules[*position];
                Served::ByRule(NumberedRule {
                    tunnel: (self.tunnel.tunnel.id.clone(), called(self.tunnel)),
                    number: position + 1,
                    service: rule.service.clone(),
                    is_protected: rule.is_protected,
                    is_refused,
                })
            }
        }
    }
}

impl RoutingPlan {
    /// Follows the `--url` values and, `with_examples`, a URL for each literal path of the selected routes.
    pub(super) fn reached(&self, with_examples: bool) -> Vec<UrlMatch> {
        let exposed = self.routes.tunnels.iter().flat_map(|tunnel| &tunnel.exposed);
        let shown = exposed.filter(|one| with_examples && self.is_shown(&one.route.key));
        let mut urls: Vec<String> = self.urls.clone();
        let mut seen = BTreeSet::from_iter(urls.clone());
        urls.extend(shown.flat_map(|one| urls_of(one)).filter(|url| seen.insert(url.clone())));
        if urls.is_empty() {
            return Vec::new();
        }
        let listings =
            self.routes.tunnels.iter().map(|tunnel| (tunnel.source.clone(), Listing::new(tunnel))).collect();
        let (mut destinations, obstacles) = (Destinations::new(&self.facts), self.routes.dns_obstacles());
        urls.into_iter().map(|url| reach(&mut destinations, &listings, &obstacles, url)).collect()
    }

    /// The IDs of the tunnels that serve a `--url`.
    pub(super) fn tunnels_of_urls(&self) -> BTreeSet<String> {
        let id = |reached: UrlMatch| match reached.served {
            Served::ByRule(rule) => Some(rule.tunnel.0),
            Served::ByWorker(_) | Served::Otherwise(_) => None,
        };
        self.reached(false).into_iter().filter_map(id).collect()
    }
}

fn reach(
    destinations: &mut Destinations<'_>,
    listings: &BTreeMap<TunnelSource, Listing<'_>>,
    obstacles: &BTreeMap<&str, &str>,
    url: String,
) -> UrlMatch {
    let request = url.split(['?', '#']).next().unwrap_or(&url);
    let (found, login) = match Configuration::host_of_url(request)
        .and_then(|host| Ok((host, Configuration::path_of_url(request)?)))
    {
        Ok((host, path)) => destinations.of(&host, &path),
        Err(error) => (Destination::Other(error.to_string()), None),
    };
    let served = match found {
        Destination::Worker(route) => Served::ByWorker(route),
        Destination::Other(why) => Served::Otherwise(why),
        Destination::Rule { rule, .. } if let Some(why) = obstacles.get(rule.host.as_str()) => {
            Served::Otherwise((*why).to_owned())
        }
        Destination::Rule { rule, tunnel: (id, name), is_refused } => {
            match (&rule.declared, listings.get(&rule.tunnel)) {
                (Some((object, position)), _) if object.kind == CONFIGURATION_KIND => {
                    Served::ByRule(NumberedRule {
                        tunnel: (id.unwrap_or_default(), name),
                        number: position + 1,
                        service: rule.service,
                        is_protected: rule.checks_token,
                        is_refused,
                    })
                }
                (_, Some(listing)) => listing.served(&rule, is_refused),
                (_, None) => {
                    Served::Otherwise(format!("the rules of tunnel {name} are not part of the plan"))
                }
            }
        }
    };
    UrlMatch { url, served, login }
}

/// An example URL for each path that gets a rule, has a host and is not a regular expression.
fn urls_of(exposed: &Exposed) -> impl Iterator<Item = String> {
    let is_plain = |path: &str| {
        path.starts_with('/') && path.chars().all(|c| c.is_ascii_alphanumeric() || PLAIN.contains(c))
    };
    let paths = exposed.paths.iter().filter(|path| !matches!(path.outcome, PathOutcome::Refused(_)));
    let named =
        paths.filter(move |path| !path.host.is_empty() && (path.path.is_empty() || is_plain(&path.path)));
    named.map(|path| {
        let host = path
            .host
            .strip_prefix('*')
            .map_or_else(|| path.host.clone(), |rest| format!("{ANY_LABEL}{rest}"));
        let path = if path.path.is_empty() { "/" } else { &path.path };
        format!("https://{}{path}", host.to_ascii_lowercase())
    })
}
