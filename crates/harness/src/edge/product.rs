//! Finds the Worker, Pages project or R2 bucket that answers a proxied request in place of an origin.

use kinds::hooks::domain_name::canonical;
use kinds::json::text;
use sandbox::cloudflare::Cloudflare;
use serde_json::Value;

use super::request::EdgeRequest;

/// Names what answers the request. A Worker route runs before a custom domain (docs,
/// `workers/configuration/routing/routes`).
pub(super) fn answering(
    cloudflare: &Cloudflare,
    zone: &str,
    record: &Value,
    asked: &EdgeRequest,
) -> Option<String> {
    let routes = cloudflare.objects_of("worker-route");
    let matching = routes
        .iter()
        .filter(|route| route.scope == zone)
        .filter_map(|route| Some((specificity(&route.key, asked)?, route)));
    // A route without a Worker turns off the less specific ones.
    let route = matching.max_by_key(|(specificity, _)| *specificity);
    if let Some(script) = route.and_then(|(_, route)| route.json["script"].as_str()) {
        return Some(format!("the Worker {script}"));
    }
    let domain = |product| cloudflare.objects_of(product).into_iter().find(|domain| domain.key == asked.host);
    // API schema, `workers_Domain`: a disabled hostname is not routed to the Worker.
    if let Some(domain) = domain("worker-domain")
        && domain.json["enabled"] != false
    {
        return Some(format!("the Worker {}", text(&domain.json, "service")));
    }
    // Docs, `r2/buckets/public-buckets`: a disabled domain gives no access to the bucket.
    if let Some(domain) = domain("r2-domain")
        && domain.json["enabled"] != false
    {
        return Some(format!("the R2 bucket {}", text(&domain.json, "bucket")));
    }
    // Unlike the others, a Pages domain does not come with its record. It needs both (docs,
    // `pages/configuration/custom-domains`).
    let domain = domain("pages-domain")?;
    let is_linked = canonical(text(record, "content")).ends_with(".pages.dev");
    is_linked.then(|| format!("the Pages project {}", text(&domain.json, "project")))
}

/// How closely a route's pattern matches the request, if it does.
///
/// Docs, `workers/configuration/routing/routes`: a wildcard can begin the host and end the path, and only that one matches
/// a query. The page does not say that the host counts before the path.
fn specificity(pattern: &str, asked: &EdgeRequest) -> Option<(bool, usize, usize, bool)> {
    // Visitors use HTTPS.
    if pattern.starts_with("http://") {
        return None;
    }
    let pattern = pattern.split_once("://").map_or(pattern, |(_, rest)| rest);
    let (host, path) = pattern.find('/').map_or((pattern, "/"), |at| pattern.split_at(at));
    let host = host.to_ascii_lowercase();
    let (host_end, path_start) = (host.strip_prefix('*'), path.strip_suffix('*'));
    let matches = host_end.map_or(asked.host == host, |end| asked.host.ends_with(end))
        && path_start.map_or(asked.path == path && !asked.has_query, |start| asked.path.starts_with(start));
    matches.then_some((
        host_end.is_none(),
        host.len(),
        path_start.unwrap_or(path).len(),
        path_start.is_none(),
    ))
}
