//! `kflare check --visit`: requests each host as a stranger would, and compares the answer with the manifests.
//!
//! A request reports only what its answer proves. Everything else is unknown, which is never green and never fails.
//! `trace::Targets` chooses the URLs, `client` sends the requests, and `answers` judges them.

mod answers;
mod client;
mod faults;
mod resolver;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use futures::StreamExt;
use trace::{Skip, Targets};
use url::Url;

pub(super) use self::client::Client;
use super::report::{Report, Verdict};
use crate::output::ProgressHandle;

const SUBJECT: &str = "Visit";

/// The number of URLs that may wait for an answer at once. Hosts that time out then delay the others only a little.
const OPEN_VISITS_MAX: usize = 100;

/// The requests that the user has asked for.
pub(super) struct Visits {
    pub(super) client: Client,
    /// Empty for all hosts.
    pub(super) hosts: Vec<String>,
    pub(super) progress: ProgressHandle,
}

/// Adds that nothing was requested.
pub(super) fn not_sent(report: &mut Report, why: &str) {
    report.add(Verdict::Skipped, SUBJECT, format!("no request was sent, because {why}"));
}

impl Visits {
    /// Adds a result for each URL, and one that counts them.
    pub(super) async fn report(&self, report: &mut Report, targets: Targets<'_>) {
        let first_line = report.lines.len();
        let (urls, skipped) = self.urls(report, targets);
        let total = urls.len();
        let visit = async |url: Url| {
            let host = url.host_str().unwrap_or_default();
            let (verdict, text) = if url.scheme() == "http" {
                answers::visit_plain(&self.client, &url).await
            } else {
                let promise = |path: &str| targets.promise(host, path);
                answers::visit(&self.client, &url, promise, |path| targets.ends_at_cloudflare(host, path))
                    .await
            };
            (verdict, format!("{url}: {text}"))
        };
        let mut results = futures::stream::iter(urls).map(visit).buffered(OPEN_VISITS_MAX);
        let mut done = 0;
        while let Some((verdict, text)) = results.next().await {
            report.add(verdict, SUBJECT, text);
            done += 1;
            self.progress.set_message(|| format!("visiting: {done} of {total} URLs"));
        }
        let verdicts = Vec::from_iter(report.lines[first_line..].iter().map(|line| line.result));
        // A failure has its own result, and must not count twice.
        let verdict = if verdicts.contains(&Verdict::Failed) || verdicts.contains(&Verdict::Warning) {
            Verdict::Warning
        } else if verdicts.is_empty() || verdicts.contains(&Verdict::Skipped) {
            Verdict::Skipped
        } else {
            Verdict::Passed
        };
        report.add(verdict, SUBJECT, summary(&verdicts, &skipped));
    }

    /// Returns the URLs, and counts what is left out. It adds a result for each host that the user has named in vain.
    fn urls(&self, report: &mut Report, targets: Targets<'_>) -> (Vec<Url>, BTreeMap<Skip, usize>) {
        let named = BTreeSet::from_iter(self.hosts.iter().map(String::as_str));
        let is_named = !named.is_empty();
        let hosts = if is_named { named } else { targets.facts.names().collect() };
        let (mut urls, mut skipped) = (Vec::new(), BTreeMap::<Skip, usize>::new());
        for host in hosts {
            let found = if is_named { targets.of_named(host) } else { targets.of(host) };
            let found = found.and_then(|target| Ok((target, root_url(host).ok_or(Skip::NotProxied)?)));
            let (target, root) = match found {
                Ok(found) => found,
                Err(Skip::Unread) if is_named && targets.facts.is_confined() => {
                    let why = "no route that you may read names it; check the name and --namespace";
                    report.add(Verdict::Failed, SUBJECT, format!("{host} gets no request: {why}"));
                    continue;
                }
                Err(skip) if is_named => {
                    let verdict = if [Skip::Unread, Skip::SiteAddress].contains(&skip) {
                        Verdict::Skipped
                    } else {
                        Verdict::Failed
                    };
                    report.add(verdict, SUBJECT, format!("{host} gets no request: {}", refusal(skip)));
                    continue;
                }
                Err(skip) => {
                    *skipped.entry(skip).or_default() += 1;
                    continue;
                }
            };
            for path in &target.paths {
                let mut url = root.clone();
                url.set_path(path);
                urls.push(url);
            }
            if let Some(path) = target.paths.first()
                && targets.asks_for_https(host)
            {
                let mut url = root;
                url.set_path(path);
                if url.set_scheme("http").is_ok() {
                    urls.push(url);
                }
            }
            for skip in target.skipped {
                *skipped.entry(skip).or_default() += 1;
            }
        }
        (urls, skipped)
    }
}

/// Returns `None` if the URL would name another host. A wildcard record also answers for a name such as `a.net/b.example.com`.
fn root_url(host: &str) -> Option<Url> {
    let url = Url::parse(&format!("https://{host}/")).ok()?;
    (url.domain() == Some(host)).then_some(url)
}

/// Says why a host that the user has named is not visited.
const fn refusal(skip: Skip) -> &'static str {
    match skip {
        Skip::Wildcard => "it is a wildcard; give a name below it",
        Skip::SiteAddress => "kflare visits an address at workers.dev or pages.dev only to confirm its login",
        Skip::Private => "only enrolled devices reach it; try it from one of them",
        Skip::Unread => "its records could not be read",
        _ => {
            "it has no proxied record in an active zone that the manifests use; check the name, or wait if the host is new"
        }
    }
}

fn summary(verdicts: &[Verdict], skipped: &BTreeMap<Skip, usize>) -> String {
    let count = |wanted: Verdict| verdicts.iter().filter(|verdict| **verdict == wanted).count();
    let mut text = format!(
        "{} of {} {} confirmed, {} unknown",
        count(Verdict::Passed),
        verdicts.len(),
        if verdicts.len() == 1 { "URL" } else { "URLs" },
        count(Verdict::Skipped)
    );
    for (verdict, word) in [(Verdict::Warning, "with a warning"), (Verdict::Failed, "failed")] {
        if count(verdict) > 0 {
            text += &format!(", {} {word}", count(verdict));
        }
    }
    let left_out = skipped.iter().map(|(skip, count)| {
        let (one, several) = match skip {
            Skip::NotProxied => (
                "host without a proxied record in an active zone",
                "hosts without a proxied record in an active zone",
            ),
            Skip::Unread => ("host whose records could not be read", "hosts whose records could not be read"),
            Skip::Wildcard => ("wildcard host", "wildcard hosts"),
            Skip::SiteAddress => ("address given by Cloudflare", "addresses given by Cloudflare"),
            Skip::Private => ("private route", "private routes"),
            Skip::Expression => ("path with a regular expression", "paths with a regular expression"),
            Skip::FixedStatus => ("path with a fixed status", "paths with a fixed status"),
            Skip::NotHttp => ("public origin that is not HTTP", "public origins that are not HTTP"),
            Skip::PastLimit => ("path past its host's limit", "paths past their host's limit"),
        };
        format!("{count} {}", if *count == 1 { one } else { several })
    });
    if !skipped.is_empty() {
        text += &format!("; not visited: {}", Vec::from_iter(left_out).join(", "));
    }
    text
}
