//! Applies a zone's setting Always Use HTTPS, which Cloudflare does before Access and before any origin.

use http::header::{CONTENT_TYPE, LOCATION};
use http::{HeaderValue, Request, Response, StatusCode};
use kinds::names::edge::SCHEME_HEADER;
use sandbox::cloudflare::Cloudflare;

use super::route::Route;

/// Turns the response to a request over plain HTTP into a redirect, if the host's zone asks for that.
pub(super) fn redirect<B>(
    cloudflare: &Cloudflare,
    way: &Route,
    request: &Request<B>,
    response: &mut Response<String>,
) {
    let is_plain = request.headers().get(SCHEME_HEADER).is_some_and(|scheme| scheme == "http");
    // Only an answer of the proxy has a ray.
    if !is_plain || !response.headers().contains_key("cf-ray") {
        return;
    }
    let Some(zone) = &way.zone else { return };
    let all = cloudflare.objects_of("zone-settings");
    if !all.iter().any(|settings| zone["name"] == settings.key && settings.json["always_use_https"] == "on") {
        return;
    }
    let url = format!(
        "https://{}{}",
        way.asked.host,
        request.uri().path_and_query().map_or("/", |rest| rest.as_str())
    );
    let Ok(location) = HeaderValue::from_str(&url) else { return };
    *response.status_mut() = StatusCode::MOVED_PERMANENTLY;
    response.headers_mut().insert(LOCATION, location);
    response.headers_mut().remove(CONTENT_TYPE);
    response.body_mut().clear();
}
