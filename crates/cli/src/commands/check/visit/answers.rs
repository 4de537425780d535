//! Follows the redirects of one URL, and says what the last answer proves. `docs/reference/visits.md` has the table.

use http::header::{LOCATION, SET_COOKIE, WWW_AUTHENTICATE};
use percent_encoding::percent_decode_str;
use trace::Promise;
use url::Url;

use super::client::{Client, Failure, Head};
use super::faults::{host_error, is_unreachable};
use super::resolver::Unresolved;
use crate::commands::check::report::Verdict;
use crate::output::terminal::{cut, escaped};

/// The number of redirects that are followed. An application needs one or two to reach its start page.
const REDIRECTS_MAX: usize = 5;

/// The number of characters that are shown of a text that a server has sent.
const SHOWN_MAX: usize = 120;

const REDIRECTS: [u16; 5] = [301, 302, 303, 307, 308];

/// Starts the path of Access's login page (cloudflared, `IsAccessResponse`).
const LOGIN_PATH: &str = "/cdn-cgi/access/login";

const NOT_STOPPED: &str = "Access did not answer, so the login is not confirmed";

/// What a response shows, whatever the manifests promise.
#[derive(Debug, PartialEq, Eq)]
enum Answer {
    NotFromEdge,
    Challenge,
    StoppedByAccess,
    /// An error that Cloudflare reports about the host, with its cause.
    HostError(&'static str),
    ServerError,
    FromCache,
    GotIn,
    /// Its target, if that is a valid URL.
    Redirect(Option<Url>),
    /// A redirect to this URL, which no stranger reaches.
    DeadEnd(Url),
    Other,
}

impl Head {
    fn header(&self, name: &str) -> Option<String> {
        self.headers.get(name).map(|value| String::from_utf8_lossy(value.as_bytes()).into_owned())
    }

    /// The first row that matches decides.
    fn answer(&self, url: &Url) -> Answer {
        let target = self.header(LOCATION.as_str()).and_then(|location| url.join(&location).ok());
        let mut challenges =
            self.headers.get_all(WWW_AUTHENTICATE).iter().filter_map(|value| value.to_str().ok());
        let is_cached = self
            .header("cf-cache-status")
            .is_some_and(|status| ["HIT", "STALE", "UPDATING"].contains(&status.as_str()));
        match self.status {
            _ if !self.is_from_edge => Answer::NotFromEdge,
            _ if self.header("cf-mitigated").is_some_and(|how| how == "challenge") => Answer::Challenge,
            302 if target.as_ref().is_some_and(|target| target.path().starts_with(LOGIN_PATH)) => {
                Answer::StoppedByAccess
            }
            401 if challenges.any(|value| value.to_ascii_lowercase().contains("cloudflare-access")) => {
                Answer::StoppedByAccess
            }
            401 | 403 if self.headers.contains_key("cf-access-domain") => Answer::StoppedByAccess,
            400.. if let Some(cause) = self.header("cf-error-type").as_deref().and_then(host_error) => {
                Answer::HostError(cause)
            }
            500.. => Answer::ServerError,
            200..300 if is_cached => Answer::FromCache,
            200..300 => Answer::GotIn,
            status if REDIRECTS.contains(&status) => match target {
                Some(target) if is_unreachable(&target, url.host_str().unwrap_or_default()) => {
                    Answer::DeadEnd(target)
                }
                target => Answer::Redirect(target),
            },
            _ => Answer::Other,
        }
    }

    /// The status, and the headers that Cloudflare's support asks for.
    fn evidence(&self) -> String {
        let mut text = self.status.to_string();
        for name in ["cf-error-type", "cf-ray"] {
            if let Some(value) = self.header(name) {
                text += &format!(", {name} {}", shown(&value));
            }
        }
        text
    }
}

fn shown(text: &str) -> String {
    escaped(&cut(text, SHOWN_MAX))
}

/// A query or a password in a redirect's target may be a secret, and a stranger sends neither.
fn bare(target: &Url) -> Url {
    let mut url = target.clone();
    url.set_query(None);
    url.set_fragment(None);
    // These fail only for a URL that cannot have a user.
    let _ = (url.set_username(""), url.set_password(None));
    url
}

/// The requests of one visit so far.
struct Chain {
    requested: Vec<Url>,
    /// Whether a browser would have sent a cookie by now.
    lacks_cookie: bool,
    /// Whether a browser would have sent a query by now.
    lacks_query: bool,
}

/// Visits a URL. `promise` says what the manifests promise at a path of its host. `ends_at_cloudflare` says that the URL has no
/// server behind the cache.
pub(super) async fn visit(
    client: &Client,
    first: &Url,
    promise: impl Fn(&str) -> Promise,
    ends_at_cloudflare: impl Fn(&str) -> bool,
) -> (Verdict, String) {
    let promise_at = |url: &Url| promise(&percent_decode_str(url.path()).decode_utf8_lossy());
    let mut chain = Chain { requested: Vec::new(), lacks_cookie: false, lacks_query: false };
    let mut url = first.clone();
    loop {
        let place = if url == *first {
            String::new()
        } else {
            format!("after a redirect to {}, ", shown(url.path()))
        };
        let head = match client.get(&url).await {
            Ok(head) => head,
            Err(failure) => {
                let (verdict, text) = of_failure(&failure);
                return (verdict, format!("{place}{text}"));
            }
        };
        chain.requested.push(url.clone());
        chain.lacks_cookie |= head.headers.contains_key(SET_COOKIE);
        let answer = match head.answer(&url) {
            // A Worker's static assets always come from the cache.
            Answer::FromCache if ends_at_cloudflare(url.path()) => Answer::GotIn,
            answer => answer,
        };
        if let Answer::Redirect(Some(target)) = &answer
            && chain.may_follow(target)
        {
            chain.lacks_query |= target.query().is_some();
            url = bare(target);
            continue;
        }
        let (mut verdict, mut text) = chain.judge(&answer, &head, promise_at(&url));
        // A redirect from a protected path to a public one may come from the application itself.
        if verdict == Verdict::Passed
            && answer != Answer::StoppedByAccess
            && !matches!(
                promise_at(first),
                Promise::Public | Promise::PublicHere | Promise::PublicWithExceptions
            )
        {
            (verdict, text) = (Verdict::Warning, format!("{text}, but {NOT_STOPPED}"));
        }
        return (verdict, format!("{place}{text} ({})", head.evidence()));
    }
}

/// Requests an `http` URL of a host whose route asks for HTTPS. The first answer decides.
pub(super) async fn visit_plain(client: &Client, url: &Url) -> (Verdict, String) {
    let head = match client.get(url).await {
        Ok(head) => head,
        // A name that does not resolve has failed over HTTPS already.
        Err(failure) => return (Verdict::Skipped, of_failure(&failure).1),
    };
    let (verdict, text) = match head.answer(url) {
        Answer::NotFromEdge => {
            (Verdict::Skipped, "unknown, because the answer is not from Cloudflare's edge")
        }
        Answer::Challenge => {
            (Verdict::Skipped, "unknown, because Cloudflare answers with a challenge; try it in a browser")
        }
        Answer::HostError(cause) => (Verdict::Failed, cause),
        Answer::DeadEnd(target) => {
            return (Verdict::Failed, format!("{} ({})", dead_end(&target), head.evidence()));
        }
        Answer::Redirect(Some(target)) if target.scheme() == "https" => {
            (Verdict::Passed, "plain HTTP is redirected to HTTPS")
        }
        _ => (
            Verdict::Warning,
            "the host answers plain HTTP, although its route asks for HTTPS; turn on Always Use HTTPS for the zone",
        ),
    };
    (verdict, format!("{text} ({})", head.evidence()))
}

impl Chain {
    fn is_own(&self, target: &Url) -> bool {
        self.requested.iter().all(|url| url.origin() == target.origin())
    }

    fn may_follow(&self, target: &Url) -> bool {
        self.is_own(target)
            && self.requested.len() <= REDIRECTS_MAX
            && !self.requested.contains(&bare(target))
    }

    fn judge(&self, answer: &Answer, head: &Head, promise: Promise) -> (Verdict, String) {
        use Verdict::{Failed, Passed, Skipped, Warning};
        let (verdict, text) = match (answer, promise) {
            (Answer::NotFromEdge, _) => {
                (Skipped, "unknown, because the answer is not from Cloudflare's edge")
            }
            (Answer::Challenge, _) => {
                (Skipped, "unknown, because Cloudflare answers with a challenge; try it in a browser")
            }
            (Answer::StoppedByAccess, Promise::Public) => (
                Warning,
                "Access asks for a login that no manifest has; look for its application in the dashboard",
            ),
            (Answer::StoppedByAccess, Promise::PublicWithExceptions) => (
                Skipped,
                "unknown, because Access stops this machine, but a policy lets other visitors in without a login",
            ),
            (Answer::StoppedByAccess, Promise::PublicHere) => (
                Warning,
                "Access asks for a login that your namespace does not have; another application covers the host",
            ),
            (Answer::StoppedByAccess, _) => {
                (Passed, "Access stops strangers; nothing behind the login was tested")
            }
            (Answer::HostError(cause), _) => (Failed, *cause),
            (Answer::DeadEnd(target), _) => return (Failed, dead_end(target)),
            (Answer::ServerError, _) if head.status == 500 && self.lacks_query => {
                (Skipped, "unknown, because the error may come from leaving out the redirect's query")
            }
            (Answer::ServerError, _) => (Failed, server_error(head)),
            (Answer::FromCache, Promise::Public | Promise::PublicHere | Promise::PublicWithExceptions) => {
                (Skipped, "unknown, because Cloudflare's cache answers")
            }
            (Answer::GotIn, Promise::Public | Promise::PublicHere | Promise::PublicWithExceptions) => {
                (Passed, "the request gets in")
            }
            (Answer::FromCache | Answer::GotIn, Promise::Login) => (
                Failed,
                "the login is missing, and the request gets in; `kflare status` shows the host's application. If this machine \
                 runs an enrolled WARP client, Access may have admitted that, so try another",
            ),
            (Answer::FromCache | Answer::GotIn, Promise::LoginWithExceptions) => (
                Skipped,
                "unknown, because the request gets in, but a policy admits some addresses without a login",
            ),
            (Answer::FromCache | Answer::GotIn, Promise::Unknown) => (
                Skipped,
                "unknown, because the request gets in, but kflare cannot see the login or all its policies",
            ),
            (Answer::Redirect(Some(target)), _) => return self.judge_redirect(target, promise),
            (
                Answer::Redirect(None) | Answer::Other,
                Promise::Public | Promise::PublicHere | Promise::PublicWithExceptions,
            ) => (
                Skipped,
                "unknown, because the application, a WAF rule, a rate limit or a missing route may give this status",
            ),
            (Answer::Redirect(None) | Answer::Other, _) => (Warning, NOT_STOPPED),
        };
        (verdict, text.to_owned())
    }

    /// Judges a redirect that is not followed.
    fn judge_redirect(&self, target: &Url, promise: Promise) -> (Verdict, String) {
        let (is_repeated, to) = (self.requested.contains(&bare(target)), shown(bare(target).as_str()));
        // With a query, it is another URL than the one that was requested.
        if is_repeated && target.query().is_none() {
            return if self.lacks_cookie || self.lacks_query {
                (
                    Verdict::Skipped,
                    format!("unknown, because it redirects back to {to}, which a cookie or a query may end"),
                )
            } else {
                let fix = "check the redirect rules, and whether the application redirects HTTP to HTTPS";
                (Verdict::Failed, format!("it redirects in a loop, back to {to}; {fix}"))
            };
        }
        match promise {
            // The visit has ended on the host itself, so it has not seen where the redirects lead.
            Promise::Public | Promise::PublicHere | Promise::PublicWithExceptions if self.is_own(target) => (
                Verdict::Skipped,
                format!("unknown, because it redirects to {to} with a query, or too often"),
            ),
            Promise::Public | Promise::PublicHere | Promise::PublicWithExceptions => {
                (Verdict::Passed, format!("it redirects to {to}"))
            }
            // Redirect rules come before Access.
            _ => (Verdict::Warning, format!("it redirects to {to}, but {NOT_STOPPED}")),
        }
    }
}

fn dead_end(target: &Url) -> String {
    format!(
        "it redirects to {}, which no visitor can reach; set the application's public URL",
        shown(bare(target).as_str())
    )
}

const fn server_error(head: &Head) -> &'static str {
    match head.status {
        530 => "the tunnel has no connection, or the origin does not resolve",
        502 => {
            "the backend does not answer; check its Pods, the Service's targetPort, the protocol and NetworkPolicies"
        }
        503 => {
            "the route lacks its Service or its login, the tunnel has no rules, or the application is unavailable"
        }
        520..=526 => "Cloudflare cannot reach the origin, or does not accept its answer",
        _ => "the application or its rule answers with an error",
    }
}

fn of_failure(failure: &Failure) -> (Verdict, String) {
    const CERTIFICATE: &str =
        "the certificate may not be issued yet, or the host is more than one level below its zone";
    match failure {
        Failure::Unresolved(why @ Unresolved::NoAddress) => (Verdict::Failed, why.to_string()),
        Failure::Unresolved(why) => {
            (Verdict::Skipped, format!("unknown, because {}", shown(&why.to_string())))
        }
        Failure::HandshakeRefused => {
            (Verdict::Failed, format!("the TLS handshake is refused; {CERTIFICATE}"))
        }
        Failure::CertificateOfOtherHost => {
            (Verdict::Failed, format!("the server has a certificate for another host; {CERTIFICATE}"))
        }
        Failure::CertificateExpired => {
            (Verdict::Failed, "the certificate has expired; see the zone's edge certificates".to_owned())
        }
        Failure::UnknownIssuer => (
            Verdict::Skipped,
            "unknown, because the certificate's issuer is not trusted, so a proxy may intercept the request"
                .to_owned(),
        ),
        Failure::Unreachable(why) => (
            Verdict::Skipped,
            format!("unknown, because this machine does not reach the host: {}", shown(why)),
        ),
    }
}
