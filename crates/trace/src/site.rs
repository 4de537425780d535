//! Defines a site, which is a Worker, a Pages project or a bucket, and the addresses that Cloudflare gives to it.

use std::collections::BTreeSet;
use std::ops::Not;

use kinds::hooks::domain_name::is_below;
use kinds::names::routing::{BUCKET_KIND, PAGES_KIND, WORKER_KIND, WORKERS_DEV};
use kinds::{Kind, Resource, names};
use model::MemberId;
use model::policy::forbids_writes;
use serde::{Deserialize, Serialize};

/// The fields of a spec that turn an address on or off, besides [`WORKERS_DEV`].
pub(super) const PREVIEWS_ENABLED: &str = "previewsEnabled";
pub(super) const R2_DEV: &str = "r2Dev";

/// What a site is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) enum Product {
    Worker,
    Pages,
    Bucket,
}

impl Product {
    const ALL: [Self; 3] = [Self::Worker, Self::Pages, Self::Bucket];

    pub(super) fn of(kind: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|product| product.kind() == kind)
    }

    pub(super) const fn kind(self) -> &'static str {
        match self {
            Self::Worker => WORKER_KIND,
            Self::Pages => PAGES_KIND,
            Self::Bucket => BUCKET_KIND,
        }
    }

    pub(super) const fn domain(self) -> &'static str {
        match self {
            Self::Worker => "workers.dev",
            Self::Pages => "pages.dev",
            Self::Bucket => "r2.dev",
        }
    }

    /// Returns the product below whose domain a host is.
    pub(super) fn at(host: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|product| is_below(host, product.domain()))
    }
}

/// Identifies a site, whether a resource manages it or not.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(super) struct SiteId {
    pub(super) product: Product,
    /// The name of its CloudflareAccount.
    pub(super) account: String,
    pub(super) name: String,
    /// Set for a bucket.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) jurisdiction: Option<String>,
}

impl SiteId {
    /// Stands for its address while that could not be read. `subdomain` is that of its account at `workers.dev`.
    pub(super) fn assumed_host(&self, subdomain: Option<&str>) -> String {
        let (name, domain) = (&self.name, self.product.domain());
        match self.product {
            Product::Worker => format!("{name}.{}.{domain}", subdomain.unwrap_or("<subdomain>")),
            Product::Pages => format!("{name}.{domain}"),
            Product::Bucket => format!("pub-<{name}>.{domain}"),
        }
    }

    /// Returns the pattern of its previews' hosts.
    pub(super) fn previews_at(&self, host: &str) -> String {
        match self.product {
            Product::Worker => format!("*-{host}"),
            Product::Pages | Product::Bucket => format!("*.{host}"),
        }
    }
}

/// Returns the account's subdomain in the address of a Worker.
pub(super) fn subdomain_in(host: &str) -> Option<&str> {
    let (_, rest) = host.split_once('.')?;
    let subdomain = rest.strip_suffix(Product::Worker.domain())?.strip_suffix('.')?;
    (!subdomain.contains(['.', '*', '<'])).then_some(subdomain)
}

/// Whether a manifest turns each address of its site on. `None` leaves that to Cloudflare.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(super) struct Switches {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) address: Option<bool>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) previews: Option<bool>,
}

impl Switches {
    fn is_unset(&self) -> bool {
        *self == Self::default()
    }
}

/// What a trace needs of the resource of a site.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SiteResource {
    /// `None` until it has an object.
    pub(super) id: Option<SiteId>,
    pub(super) is_observed: bool,
    pub(super) switches: Switches,
    /// Its address, if its status has that.
    pub(super) host: Option<String>,
}

impl SiteResource {
    pub(super) fn of(product: Product, kind: &Kind, resource: &Resource) -> Self {
        let switch = |field: &str| resource.spec[field].as_bool();
        let is_observed = forbids_writes(resource.annotation(names::MANAGEMENT_POLICY));
        let switches = match product {
            // Nothing turns it off.
            Product::Pages => Switches { address: Some(true), previews: None },
            _ if is_observed => Switches::default(),
            Product::Bucket => Switches { address: switch(R2_DEV), previews: None },
            Product::Worker => {
                let address = switch(WORKERS_DEV);
                let closed_with_it = (address == Some(false)).then_some(false);
                Switches { address, previews: switch(PREVIEWS_ENABLED).or(closed_with_it) }
            }
        };
        let id = kind.shown_id(resource).map(|name| SiteId {
            product,
            account: resource.spec_str("/accountRef/name").unwrap_or_default().to_owned(),
            name: name.to_owned(),
            jurisdiction: kind.headers(resource).next().map(|(_, value)| value.to_owned()),
        });
        // A dry run does not know it.
        let host = resource.status_str("/subdomain").filter(|host| Product::at(host).is_some());
        Self { id, is_observed, switches, host: host.map(str::to_owned) }
    }
}

/// A site that the cluster manages, or sends requests to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Site {
    /// Its resource, or else a custom domain, route or record that names it.
    pub(super) object: MemberId,
    pub(super) switches: Switches,
    pub(super) is_in_sync: bool,
    /// Whether its resource only observes it, so that no edit of the spec closes an address.
    pub(super) is_observed: bool,
    /// Its address, if its status has that.
    pub(super) host: Option<String>,
    /// The hosts of its custom domains and routes.
    pub(super) attached: BTreeSet<String>,
    /// Those of its addresses that serve it.
    pub(super) open: Vec<OpenAddress>,
}

impl Site {
    /// A site of which no manifest says anything.
    pub(super) fn new(object: MemberId) -> Self {
        let (switches, host, attached, open) = Default::default();
        Self { object, switches, is_in_sync: true, is_observed: false, host, attached, open }
    }

    /// Whether it has a resource. Otherwise Wrangler deploys it.
    pub(super) fn has_resource(&self) -> bool {
        Product::of(self.object.kind).is_some()
    }
}

/// An address that serves a site.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct OpenAddress {
    pub(super) host: String,
    pub(super) is_preview: bool,
    /// Whether a manifest turns it off.
    pub(super) should_be_closed: bool,
}

/// The addresses of a site, as they were read from Cloudflare.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct SeenSite {
    #[serde(flatten)]
    pub(super) id: SiteId,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) host: Option<String>,
    #[serde(default, rename = "open", skip_serializing_if = "Not::not")]
    pub(super) is_open: bool,
    #[serde(default, rename = "previews", skip_serializing_if = "Not::not")]
    pub(super) has_previews: bool,
    /// What its manifest said then. A later edit makes the rest outdated.
    #[serde(default, rename = "spec", skip_serializing_if = "Switches::is_unset")]
    pub(super) switches: Switches,
    /// Whether it lets strangers past the login of another host, so that a verdict depends on it.
    #[serde(skip)]
    pub(super) bypasses_login: bool,
}
