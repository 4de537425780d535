//! Lists the addresses that Cloudflare gives to Workers, Pages projects and buckets. They need no zone and no record.

use kinds::json::text;
use sandbox::cloudflare::{Cloudflare, bucket_id, workers_subdomain};

/// One address, whether it is turned on or not.
#[derive(Clone, Debug)]
pub struct GivenAddress {
    /// For previews, a `*` stands for the version or the deployment.
    pub host: String,
    pub(crate) account: String,
    /// Names what answers there, as [`End::Product`](super::End::Product) does.
    pub(crate) product: String,
    pub is_on: bool,
    /// Whether Access can protect it.
    pub(super) passes_access: bool,
}

impl GivenAddress {
    pub fn all(cloudflare: &Cloudflare) -> Vec<Self> {
        let mut all = Vec::new();
        let mut add = |account: &str, product: &str, host: String, is_on: bool| {
            // Docs, `r2/buckets/public-buckets`: access controls need a custom domain.
            let passes_access = !host.ends_with(".r2.dev");
            all.push(Self {
                host,
                account: account.to_owned(),
                product: product.to_owned(),
                is_on,
                passes_access,
            });
        };
        // Docs, `workers/configuration/routing/workers-dev` and `workers/configuration/previews`.
        for worker in cloudflare.objects_of("worker") {
            let (product, switches) = (format!("the Worker {}", worker.key), &worker.json["subdomain"]);
            let host = format!("{}.{}.workers.dev", worker.key, workers_subdomain(&worker.scope));
            add(&worker.scope, &product, format!("*-{host}"), switches["previews_enabled"] == true);
            add(&worker.scope, &product, host, switches["enabled"] == true);
        }
        // Docs, `pages/configuration/preview-deployments`: each deployment has a host below the project's.
        for project in cloudflare.objects_of("pages-project") {
            let (product, host) =
                (format!("the Pages project {}", project.key), text(&project.json, "subdomain"));
            add(
                &project.scope,
                &product,
                format!("*.{host}"),
                project.json["deployments"].as_u64() > Some(0),
            );
            add(&project.scope, &product, host.to_owned(), true);
        }
        for bucket in cloudflare.objects_of("r2") {
            let host = format!("pub-{}.r2.dev", bucket_id(&bucket.scope, &bucket.key));
            add(&bucket.scope, &format!("the R2 bucket {}", bucket.key), host, bucket.json["r2_dev"] == true);
        }
        all
    }

    /// Returns the address that a request for this host reaches. A Worker's own name wins over a preview of another.
    pub(super) fn at(cloudflare: &Cloudflare, host: &str) -> Option<Self> {
        if !host.ends_with(".dev") {
            return None;
        }
        let matches = |address: &Self| match address.host.strip_prefix('*') {
            Some(end) => host.strip_suffix(end).is_some_and(|version| !version.contains('.')),
            None => address.host == host,
        };
        let matching = Self::all(cloudflare).into_iter().filter(matches);
        matching.max_by_key(|address| (address.host == host, address.host.len()))
    }
}
