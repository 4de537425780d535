//! Preflight checks: verifies at startup that the API server is reachable and that kflare can read what it needs.
//!
//! A misconfiguration then produces one clear error instead of a stream of retries in the log.

use std::time::Duration;

use k8s_openapi::api::core::v1::{Namespace, Secret};
use kube::Client;
use kube::api::{Api, ApiResource, ListParams};
use kube::core::Status;
use operator::Config;
use operator::cache::object::{Object, watched_resource};
use operator::cache::scope;
use routing::types::Watched;

use super::crds;
use super::error::ClusterError;

/// The timeout for one preflight request. A slower API server would be too slow for the operator as well.
pub(super) const REQUEST_TIMEOUT: Duration = Duration::from_secs(20);

/// A path that every API server serves to every authenticated user.
const VERSION: &str = "/version";

/// The reason in a `Status` that kube-rs synthesizes when the response body is not a `Status`.
const NO_STATUS: &str = "Failed to parse error data";

/// Status codes for which a real API server may also respond in plain text: an unknown path, and too many requests.
const PLAIN: [u16; 2] = [404, 429];

/// The maximum number of characters quoted from an API server's error message.
const MESSAGE_CHARACTERS_MAX: usize = 1_000;

/// The maximum number of characters quoted from a server that is not Kubernetes, enough to recognise the page.
const ANSWER_SHOWN: usize = 60;

/// Lists one object of each of kflare's kinds, one Secret and one Namespace, wherever the operator will watch them.
///
/// Returns the names of the missing CRDs, which are an error only if all are missing. During an uninstall, one CRD may already be deleted while
/// resources of another kind still need the operator.
pub(crate) async fn check(
    client: &Client,
    server: &str,
    config: &Config,
) -> Result<Vec<String>, ClusterError> {
    let mut missing = Vec::new();
    for kind in kinds::KINDS {
        match list_one(server, &crds::name(kind), scope::kind_apis(client, kind, &config.scope.namespaces))
            .await
        {
            Err(ClusterError::MissingCrds(names)) => missing.extend(names),
            listed => listed?,
        }
    }
    if missing.len() == kinds::KINDS.len() {
        return Err(crds::absent(client, server, missing).await);
    }
    let namespaces = config.scope.for_secrets(&config.settings.secret_namespaces);
    list_one(server, "secrets", scope::apis(client, &ApiResource::erase::<Secret>(&()), namespaces)).await?;
    let namespaces = Api::<Namespace>::all(client.clone());
    timed_request(server, "namespaces".to_owned(), namespaces.list_metadata(&one())).await.map(|_| missing)
}

/// Checks that Ingresses, IngressClasses and Services can be listed.
pub(crate) async fn check_ingresses(
    client: &Client,
    server: &str,
    config: &Config,
) -> Result<(), ClusterError> {
    for of in Watched::all().filter(|of| !of.is_optional) {
        let apis = scope::routing_apis(client, of, &config.scope.namespaces);
        list_one(server, &watched_resource(of).plural, apis).await?;
    }
    Ok(())
}

/// Lists the metadata of one object from each API. The data of a Secret is never read.
async fn list_one(server: &str, name: &str, apis: Vec<Api<Object>>) -> Result<(), ClusterError> {
    for api in apis {
        drop(timed_request(server, name.to_owned(), api.list_metadata(&one())).await?);
    }
    Ok(())
}

/// Checks that the Lease's namespace exists. Without it, kflare could never become leader and would write nothing.
pub(crate) async fn check_namespace(client: &Client, server: &str, name: &str) -> Result<(), ClusterError> {
    let namespaces = Api::<Namespace>::all(client.clone());
    match timed_request(server, format!("namespace {name}"), namespaces.get_metadata_opt(name)).await {
        Ok(None) => Err(ClusterError::NoSuchNamespace(name.to_owned())),
        // A custom role may lack `get` on namespaces, which only this check needs.
        Ok(Some(_)) | Err(ClusterError::Forbidden { .. }) => Ok(()),
        Err(error) => Err(error),
    }
}

fn one() -> ListParams {
    ListParams::default().limit(1)
}

/// Awaits one request with a timeout and converts a failure into a [`ClusterError`].
pub(crate) async fn timed_request<T>(
    server: &str,
    resource: String,
    list: impl Future<Output = kube::Result<T>>,
) -> Result<T, ClusterError> {
    let server = || server.to_owned();
    match tokio::time::timeout(REQUEST_TIMEOUT, list).await {
        Err(_) => Err(ClusterError::Timeout { server: server() }),
        Ok(Ok(found)) => Ok(found),
        Ok(Err(kube::Error::Api(status))) => Err(status_error(server(), resource, &status)),
        Ok(Err(error)) => Err(ClusterError::from_request_error(&server(), &error)),
    }
}

/// Checks that the server is a Kubernetes API server. A 404 alone does not show this, since any web server returns one.
pub(super) async fn is_kubernetes(client: &Client) -> Result<(), String> {
    let Ok(request) = http::Request::get(VERSION).body(Vec::new()) else { return Ok(()) };
    match tokio::time::timeout(REQUEST_TIMEOUT, client.request::<serde_json::Value>(request)).await {
        Ok(Ok(found)) if found["gitVersion"].is_string() => Ok(()),
        Ok(Ok(_) | Err(kube::Error::SerdeError(_) | kube::Error::FromUtf8(_))) => {
            Err(format!("{VERSION} did not return a Kubernetes version"))
        }
        Ok(Err(kube::Error::Api(status))) if !is_kubernetes_status(&status) => {
            Err(describe_response(&status))
        }
        // The request was denied or failed, which does not rule out an API server.
        Ok(Err(_)) | Err(_) => Ok(()),
    }
}

/// Whether an error `Status` came from an API server. kube-rs also synthesizes one from any other error response.
fn is_kubernetes_status(status: &Status) -> bool {
    status.status.is_some() && status.code != 0 && status.reason != NO_STATUS
}

/// Briefly describes an error response that did not come from an API server.
fn describe_response(status: &Status) -> String {
    let line = status.message.lines().map(str::trim).find(|line| !line.is_empty()).unwrap_or_default();
    if status.code == 0 {
        return "its error response is not a Kubernetes Status".to_owned();
    }
    let code = status.code;
    if line.is_empty() {
        return format!("it returned {code} without a Kubernetes Status");
    }
    let shown: String = line.chars().take(ANSWER_SHOWN).collect();
    let more = if shown.len() < line.len() { "…" } else { "" };
    format!("it returned {code} without a Kubernetes Status: {shown}{more}")
}

fn status_error(server: String, resource: String, status: &Status) -> ClusterError {
    if !is_kubernetes_status(status) && !PLAIN.contains(&status.code) {
        return ClusterError::NotKubernetes { server, cause: describe_response(status) };
    }
    let said = cf_api::sanitize::one_line(&status.message, MESSAGE_CHARACTERS_MAX);
    match status.code {
        401 => ClusterError::Unauthorized { server, said },
        403 => ClusterError::Forbidden { resource, said },
        404 => ClusterError::MissingCrds(vec![resource]),
        code => ClusterError::Refused { resource, code, said },
    }
}

#[cfg(test)]
mod tests {
    use harness::scenario::simulate;
    use harness::world::{Options, World};

    use super::*;
    use crate::tests::unscoped;

    /// Returns the error message and the suggested fix for a status code.
    fn said(code: u16) -> (String, String) {
        let status = Status::failure("no", "Reason").with_code(code);
        let error = status_error("http://x".to_owned(), "zones.kflare.dev".to_owned(), &status);
        (error.to_string(), error.next().unwrap_or_default())
    }

    /// Runs the preflight check against a cluster that lacks the CRDs of these kinds.
    fn checked(without: &[&kinds::Kind]) -> Result<Vec<String>, ClusterError> {
        let looked = simulate(async {
            let world = World::new(Options { empty: true, ..Options::default() }).unwrap();
            for kind in without {
                let name = format!("{}.{}", kind.plural, kinds::names::GROUP);
                world.kubernetes.delete("CustomResourceDefinition", None, &name).unwrap();
            }
            check(&world.ways().0, "http://x", &unscoped()).await
        });
        looked.unwrap()
    }

    #[test]
    fn an_uninstall_that_has_begun_can_be_finished() {
        assert_eq!(checked(&[]).unwrap(), Vec::<String>::new());
        let (one, all) = (&kinds::KINDS[..1], kinds::KINDS);
        let gone = format!("{}.{}", one[0].plural, kinds::names::GROUP);
        assert_eq!(checked(one).unwrap(), [gone]);
        let error = checked(all).unwrap_err();
        assert!(matches!(error, ClusterError::MissingCrds(_)), "{error}");
    }

    #[test]
    fn the_namespace_of_the_lease_must_be_there() {
        let looked = simulate(async {
            let world = World::new(Options { empty: true, ..Options::default() }).unwrap();
            let client = world.ways().0;
            (
                check_namespace(&client, "http://x", "default").await,
                check_namespace(&client, "http://x", "nowhere").await,
            )
        });
        let (there, missing) = looked.unwrap();
        assert!(there.is_ok(), "{there:?}");
        let next = missing.unwrap_err().next().unwrap_or_default();
        assert!(next.contains("`kubectl create namespace nowhere`"), "{next}");
    }

    #[test]
    fn every_refusal_says_what_to_do() {
        assert!(said(401).1.contains("renew the credentials"), "{:?}", said(401));
        assert_eq!(said(403).0, "permission denied to read zones.kflare.dev (403: no)");
        assert!(said(403).1.contains("deploy/rbac/manager.yaml"), "{:?}", said(403));
        assert_eq!(said(404).0, "the cluster does not serve zones.kflare.dev");
        assert!(said(404).1.contains("`kflare crds | kubectl apply -f -`"), "{:?}", said(404));
        assert!(said(404).1.contains("deploy/rbac"), "{:?}", said(404));
        assert!(said(503).0.contains("503: no"), "{:?}", said(503));
        let busy = Status::failure("Too many requests", NO_STATUS).with_code(429);
        let busy = status_error("http://x".to_owned(), "zones".to_owned(), &busy);
        assert!(matches!(busy, ClusterError::Refused { code: 429, .. }), "{busy}");
    }

    /// Returns the error message and the suggested fix for a server that always sends this response.
    fn said_of(code: u16, body: &'static str) -> (String, String) {
        let service = tower::service_fn(move |_: http::Request<kube::client::Body>| async move {
            let answer = http::Response::builder()
                .status(code)
                .body(kube::client::Body::from(body.as_bytes().to_vec()));
            answer.map_err(tower::BoxError::from)
        });
        let looked =
            simulate(async { check(&Client::new(service, "default"), "http://x", &unscoped()).await });
        let error = looked.unwrap().unwrap_err();
        (error.to_string(), error.next().unwrap_or_default())
    }

    #[test]
    fn what_is_no_api_server_is_told_from_one_without_our_kinds() {
        for (code, body, cause) in [
            (
                404,
                "<html><head>\n<title>404 Not Found",
                "it returned 404 without a Kubernetes Status: <html><head>",
            ),
            (404, "{\"detail\": \"Not Found\"}", "its error response is not a Kubernetes Status"),
            (404, "", "it returned 404 without a Kubernetes Status"),
            (
                502,
                "<html>Bad Gateway</html>",
                "it returned 502 without a Kubernetes Status: <html>Bad Gateway</html>",
            ),
            (401, "Unauthorized", "it returned 401 without a Kubernetes Status: Unauthorized"),
            (200, "<html>", "cannot parse the response"),
        ] {
            let (said, next) = said_of(code, body);
            let expected =
                format!("the server at http://x does not look like a Kubernetes API server: {cause}");
            assert!(said.starts_with(&expected), "{code} {body}: {said}");
            assert!(next.contains("`server` in the kubeconfig") && !next.contains("crds"), "{next}");
        }
    }

    #[test]
    fn who_only_reads_is_told_of_a_role_that_only_reads() {
        let of = |resource: &str| {
            let forbidden = ClusterError::Forbidden { resource: resource.to_owned(), said: "no".to_owned() };
            let error = forbidden.for_read_only();
            assert_eq!(error.to_string(), format!("permission denied to read {resource} (403: no)"));
            error.next().unwrap_or_default()
        };
        let next = of("zones.kflare.dev");
        assert!(next.contains("deploy/rbac/view.yaml") && !next.contains("manager.yaml"), "{next}");
        let next = of("Secret a/b");
        assert!(next.contains("Role in its namespace") && !next.contains("manager.yaml"), "{next}");
    }

    #[test]
    fn an_answer_that_does_not_come_is_told_from_one_that_is_not_trusted() {
        let exchange = |error: kube::Error| {
            let error = ClusterError::from_request_error("https://x/", &error);
            (error.to_string(), error.next().unwrap_or_default())
        };
        let service = |text: &str| kube::Error::Service(text.into());
        let (said, next) = exchange(service("Connection refused (os error 111)"));
        assert_eq!(said, "cannot reach the API server https://x/: Connection refused (os error 111)");
        assert!(next.contains("HTTPS_PROXY") && next.contains("that it is running"), "{next}");
        let (said, next) = exchange(service("invalid peer certificate: UnknownIssuer"));
        assert_eq!(said, "the API server https://x/ is not trusted: invalid peer certificate: UnknownIssuer");
        assert!(next.contains("certificate-authority-data"), "{next}");
        let html = serde_json::from_str::<serde_json::Value>("<html>").unwrap_err();
        let (said, next) = exchange(kube::Error::SerdeError(html));
        assert!(
            said.starts_with("the server at https://x/ does not look like a Kubernetes API server: "),
            "{said}"
        );
        assert!(next.contains("proxy"), "{next}");
        let renewal = kube::client::AuthError::AuthExec("hidden".to_owned());
        let (said, next) = exchange(kube::Error::Service(Box::new(renewal)));
        assert!(said.starts_with("cannot get the credentials") && !said.contains("hidden"), "{said}");
        assert!(next.contains("`users` in the kubeconfig"), "{next}");
        let silent = simulate(timed_request::<()>("https://x/", "zones".to_owned(), std::future::pending()));
        let silent = silent.unwrap().unwrap_err();
        assert_eq!(silent.to_string(), "the API server https://x/ did not respond within 20 s");
        assert!(silent.next().is_some());
    }
}
