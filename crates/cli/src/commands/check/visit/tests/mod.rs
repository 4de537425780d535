//! Tests what `kflare check --visit` makes of each answer. No request leaves the process, except to a mock on loopback.

mod connections;
mod targets;

use std::sync::{Arc, Mutex};
use std::time::Duration;

use bytes::Bytes;
use harness::scenario::simulate;
use http::{Request, Response};
use tokio::time::Instant;
use tower::util::BoxCloneSyncService;
use trace::Promise;

use super::*;
use crate::commands::check::report::Verdict::{Failed, Passed, Skipped, Warning};

const RAY: &str = "cf-ray: 1-SANDBOX";
const LOGIN: &str =
    "302\nlocation: https://team.cloudflareaccess.com/cdn-cgi/access/login/a.example.com?kid=1";

type Requests = Arc<Mutex<Vec<(Instant, Request<Bytes>)>>>;

/// An edge that answers each path with a status and headers, and any other never. `NO RAY` leaves out the ray.
fn edge(pages: &[(&str, &str)]) -> (Client, Requests) {
    let pages =
        BTreeMap::from_iter(pages.iter().map(|(path, head)| ((*path).to_owned(), (*head).to_owned())));
    let requests = Requests::default();
    let log = Arc::clone(&requests);
    let answer = move |request: Request<Bytes>| {
        let head = pages.get(&request.uri().to_string()["/_sandbox/edge/a.example.com".len()..]).cloned();
        log.lock().unwrap().push((Instant::now(), request));
        async move {
            let Some(head) = head else { return std::future::pending().await };
            let mut response = Response::builder().status(&head[..3]);
            let ray = (!head.contains("NO RAY") && !head.contains("cf-ray")).then_some(RAY);
            for (name, value) in head.lines().chain(ray).filter_map(|line| line.split_once(": ")) {
                response = response.header(name, value.as_bytes());
            }
            Ok(response.body(Bytes::new()).unwrap())
        }
    };
    (Client::of_sandbox(BoxCloneSyncService::new(tower::service_fn(answer))), requests)
}

fn root() -> Url {
    root_url("a.example.com").unwrap()
}

/// Visits `/`, and returns the result with the number of requests.
fn visit(pages: &[(&str, &str)], promise: impl Fn(&str) -> Promise) -> (Verdict, String, usize) {
    simulate(async {
        let (client, requests) = edge(pages);
        let (verdict, text) = answers::visit(&client, &root(), promise, |_| false).await;
        let count = requests.lock().unwrap().len();
        (verdict, text, count)
    })
    .unwrap()
}

#[test]
fn each_answer_proves_only_what_the_table_says() {
    for (head, public, login) in [
        ("200\nNO RAY", Skipped, Skipped),
        ("502\nNO RAY", Skipped, Skipped),
        // A proxy for the real API.
        ("404\ncf-ray: 8c1-FRA", Skipped, Skipped),
        ("403\ncf-mitigated: challenge", Skipped, Skipped),
        ("503\ncf-mitigated: challenge", Skipped, Skipped),
        (LOGIN, Warning, Passed),
        ("302\nlocation: /cdn-cgi/access/login", Warning, Passed),
        (
            "401\nwww-authenticate: Basic\nwww-authenticate: Cloudflare-Access resource_metadata=\"x\"",
            Warning,
            Passed,
        ),
        ("401\ncf-access-domain: a.example.com", Warning, Passed),
        ("403\ncf-access-domain: a.example.com", Warning, Passed),
        ("530\ncf-error-type: 1033", Failed, Failed),
        ("500", Failed, Failed),
        ("502", Failed, Failed),
        ("503", Failed, Failed),
        ("525", Failed, Failed),
        ("200\ncf-cache-status: HIT", Skipped, Failed),
        ("200\ncf-cache-status: STALE", Skipped, Failed),
        ("200\ncf-cache-status: UPDATING", Skipped, Failed),
        ("200\ncf-cache-status: DYNAMIC", Passed, Failed),
        ("204", Passed, Failed),
        ("301\nlocation: https://a.example.com/", Failed, Failed),
        ("302\nlocation: /\nset-cookie: seen=1", Skipped, Skipped),
        ("302\nlocation: /?lang=en", Skipped, Warning),
        ("301\nlocation: https://b.example.com/", Passed, Warning),
        ("301\nlocation: http://a.example.com/", Passed, Warning),
        ("301\nlocation: https://a.example.com:8443/", Passed, Warning),
        ("302\nlocation: http://localhost:3000/login", Failed, Failed),
        ("302\nlocation: http://web.apps.svc.cluster.local:8080/", Failed, Failed),
        ("302\nlocation: http://web.apps.svc/", Failed, Failed),
        ("302\nlocation: http://grafana/", Failed, Failed),
        ("302\nlocation: https://nas.home.arpa/", Failed, Failed),
        ("302\nlocation: //10.0.0.7/", Failed, Failed),
        ("302\nlocation: http://0.0.0.0:8080/", Failed, Failed),
        ("302\nlocation: http://[::1]/", Failed, Failed),
        ("302\nlocation: https://a.example.com:3000/", Failed, Failed),
        ("302\nlocation: https://id.example.org:3000/", Passed, Warning),
        ("403\ncf-error-type: 1000", Failed, Failed),
        ("409\ncf-error-type: 1001", Failed, Failed),
        ("403\ncf-error-type: 1014", Failed, Failed),
        ("403\ncf-error-type: 1020", Skipped, Warning),
        ("429\ncf-error-type: 1015", Skipped, Warning),
        ("302", Skipped, Warning),
        ("401\nwww-authenticate: Basic", Skipped, Warning),
        ("403", Skipped, Warning),
        ("404", Skipped, Warning),
        ("429", Skipped, Warning),
    ] {
        for (promise, expected) in [(Promise::Public, public), (Promise::Login, login)] {
            let (verdict, text, requests) = visit(&[("/", head)], |_| promise);
            assert_eq!((verdict, requests), (expected, 1), "{head} for {promise:?}: {text}");
            assert!(text.contains(&format!("({}", &head[..3])), "{text}");
        }
    }
}

#[test]
fn a_redirect_that_no_visitor_can_follow_is_named() {
    let (_, text, _) =
        visit(&[("/", "302\nlocation: http://localhost:3000/login?key=secret")], |_| Promise::Public);
    assert!(text.contains("to http://localhost:3000/login, ") && text.contains("public URL"), "{text}");
}

#[test]
fn the_cache_confirms_a_site_that_has_no_server() {
    let (client, _) = edge(&[("/", "200\ncf-cache-status: HIT")]);
    let url = root();
    let (verdict, _) = simulate(answers::visit(&client, &url, |_| Promise::Public, |_| true)).unwrap();
    assert_eq!(verdict, Passed);
}

#[test]
fn the_probes_wait_as_long_as_a_visit() {
    let seconds = |file: &str, key: &str| {
        let value = file.lines().find_map(|line| line.trim().strip_prefix(key)).unwrap();
        value.strip_suffix('s').unwrap().parse::<u64>().unwrap()
    };
    let probe = include_str!("../../../../../../../deploy/probes/probe.yaml");
    let module = seconds(include_str!("../../../../../../../deploy/probes/blackbox.yaml"), "timeout: ");
    let (scrape, interval) = (seconds(probe, "scrapeTimeout: "), seconds(probe, "interval: "));
    assert!(client::TIMEOUT.as_secs() <= module && module < scrape && scrape <= interval);
}

#[test]
fn hosts_may_be_separated_by_commas() {
    use clap::Parser;

    use crate::command_line::{Cli, Command};
    let line = Cli::try_parse_from(["kflare", "check", "--visit", "a.example.com, b.example.com"]).unwrap();
    let Command::Check(arguments) = line.command else { panic!("another command") };
    assert_eq!(arguments.hosts, ["a.example.com", "b.example.com"]);
}

#[test]
fn getting_in_fails_only_where_nobody_may() {
    assert!(visit(&[("/", "200")], |_| Promise::Login).1.contains("WARP"));
    for promise in [Promise::LoginWithExceptions, Promise::Unknown] {
        assert_eq!(visit(&[("/", "200")], |_| promise).0, Skipped);
        assert_eq!(visit(&[("/", LOGIN)], |_| promise).0, Passed);
        assert_eq!(visit(&[("/", "502")], |_| promise).0, Failed);
    }
}

#[test]
fn a_bypass_for_some_strangers_may_stop_this_one() {
    assert_eq!(visit(&[("/", "200")], |_| Promise::PublicWithExceptions).0, Passed);
    assert_eq!(visit(&[("/", LOGIN)], |_| Promise::PublicWithExceptions).0, Skipped);
}

#[test]
fn each_answer_after_a_redirect_is_judged_by_its_own_path() {
    let protected =
        |own: &'static str| move |path: &str| if path == own { Promise::Login } else { Promise::Public };
    let to_admin = ("/", "302\nlocation: /%61dmin");
    assert_eq!(visit(&[to_admin, ("/%61dmin", LOGIN)], protected("/admin")).0, Passed);
    assert_eq!(visit(&[to_admin, ("/%61dmin", "200")], protected("/admin")).0, Failed);
    assert_eq!(visit(&[to_admin, ("/%61dmin", "200")], protected("/")).0, Warning);
    assert_eq!(visit(&[to_admin, ("/%61dmin", "307\nlocation: /")], protected("")).0, Failed);
}

#[test]
fn what_a_missing_query_may_cause_is_unknown() {
    let to_login = ("/", "302\nlocation: /login?next=secret#top");
    for (head, expected) in
        [("200", Passed), ("500", Skipped), ("302\nlocation: /", Skipped), ("502", Failed)]
    {
        let (verdict, text, requests) = visit(&[to_login, ("/login", head)], |_| Promise::Public);
        assert_eq!((verdict, requests, text.contains("secret")), (expected, 2, false), "{text}");
    }
}

#[test]
fn five_redirects_are_followed_at_five_requests_a_second_and_without_credentials() {
    let heads = Vec::from_iter(
        (1..10).map(|n| (format!("/{n}"), format!("302\nlocation: /{}\nset-cookie: a=1", n + 1))),
    );
    let mut pages = Vec::from_iter(heads.iter().map(|(path, head)| (path.as_str(), head.as_str())));
    pages.push(("/", "302\nlocation: https://user:password@a.example.com/1"));
    simulate(async {
        let ((client, requests), url) = (edge(&pages), root());
        let visit = || answers::visit(&client, &url, |_| Promise::Public, |_| false);
        let ((verdict, text), _) = tokio::join!(visit(), visit());
        assert!(verdict == Skipped && text.contains("it redirects to https://a.example.com/6 "), "{text}");
        let requests = requests.lock().unwrap();
        assert_eq!(requests.len(), 12);
        assert!(requests.windows(6).all(|six| six[5].0 - six[0].0 >= Duration::from_secs(1)));
        for (_, request) in requests.iter() {
            assert_eq!((request.method().as_str(), request.headers().len()), ("GET", 1));
            assert_eq!(request.headers()["user-agent"], concat!("kflare/", env!("CARGO_PKG_VERSION")));
        }
    })
    .unwrap();
}

#[test]
fn no_answer_within_forty_seconds_is_unknown() {
    simulate(async {
        let began = Instant::now();
        let (verdict, _) = answers::visit(&edge(&[]).0, &root(), |_| Promise::Login, |_| false).await;
        assert_eq!((verdict, began.elapsed().as_secs()), (Skipped, 40));
    })
    .unwrap();
}

#[test]
fn what_a_server_sends_is_escaped_and_shortened() {
    let long = "x".repeat(5000);
    let head = format!(
        "301\nlocation: https://u:secret@b.example.com/{long}?secret\ncf-error-type: \u{9b}2J\u{202e}{long}"
    );
    let (_, text, _) = visit(&[("/", &head)], |_| Promise::Public);
    assert!(text.len() < 400 && !text.contains("secret") && text.contains(r"\u{9b}2J\u{202e}x"), "{text}");
}

#[test]
fn a_name_that_a_url_would_read_as_another_host_is_not_visited() {
    for host in [
        "a.net/.example.com",
        "a.net#.example.com",
        "a.example.com@a.net",
        "a.net:1?.example.com",
        "127.0.0.1",
    ] {
        assert_eq!(root_url(host), None, "{host}");
    }
}
