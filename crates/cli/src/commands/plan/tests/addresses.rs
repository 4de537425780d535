//! Tests what a plan and its gate say about the addresses that Cloudflare gives to a site.

use std::fmt::Write as _;

use expect_test::expect;
use harness::world::ACCOUNT_ID;
use sandbox::cloudflare::workers_subdomain;

use super::super::gate::FailOn::{Down, NewPublic, Public};
use super::audiences::view;
use super::clusters::{perform, with_runner};
use super::gate::failures;
use super::visitors::{ME, object, record, resource};
use super::*;

/// The ways in which a site gets a host.
pub(crate) const SITES: [&str; 5] = ["worker", "wrangler", "route", "pages", "bucket"];

pub(crate) fn workers_dev(worker: &str) -> String {
    format!("{worker}.{}.workers.dev", workers_subdomain(ACCOUNT_ID))
}

/// Returns the manifests of one of the [`SITES`] at `docs.example.com`. Those without a WorkerScript need the Worker `wrangled`.
pub(crate) fn site(name: &str, is_open: bool) -> String {
    let child = |kind, spec| object(kinds::names::API_VERSION, kind, "docs", spec);
    let own = match name {
        "worker" => {
            resource(
                "WorkerScript",
                "docs",
                &format!("name: docs, script: 'export default {{}}', workersDev: {is_open}"),
            ) + &resource(
                "WorkerCustomDomain",
                "docs",
                "hostname: docs.example.com, workerScriptRef: {name: docs}",
            )
        }
        "wrangler" => {
            resource("WorkerCustomDomain", "docs", "hostname: docs.example.com, workerName: wrangled")
        }
        "route" => {
            resource("WorkerRoute", "docs", "pattern: docs.example.com/*, workerName: wrangled")
                + &record("docs", "type: A, content: 192.0.2.1, proxied: true")
        }
        "pages" => {
            resource("PagesProject", "docs", "name: docs, productionBranch: main")
                + &child("PagesDomain", "projectRef: {name: docs}, name: docs.example.com")
                + &record("docs", "type: CNAME, content: docs.pages.dev, proxied: true")
        }
        _ => {
            let domain = "bucketRef: {name: docs}, zoneRef: {name: example-com}, domain: docs.example.com, enabled: true";
            resource("R2Bucket", "docs", &format!("name: docs, jurisdiction: eu, r2Dev: {is_open}"))
                + &child("R2CustomDomain", domain)
        }
    };
    resource("Zone", "example-com, annotations: {kflare.dev/adoption-policy: adopt}", "name: example.com")
        + &own
}

/// Returns an application for `docs.example.com` and these further addresses.
pub(crate) fn login(addresses: &[&str]) -> String {
    let destinations =
        Vec::from_iter(addresses.iter().map(|address| format!("{{uri: '{address}'}}"))).join(", ");
    let policies = format!("policies: [{{name: Me, decision: allow, include: [{ME}]}}]");
    resource(
        "AccessApplication",
        "docs",
        &format!("domain: docs.example.com, destinations: [{destinations}], {policies}"),
    )
}

/// Describes the view of an edit, and the effects for which its gate fails.
fn judged(out: &mut String, title: &str, before: &str, edit: &str) {
    let steps = "cf create worker wrangled subdomain.enabled=true
        cf create pages-project theirs production_branch=main";
    with_runner(steps, async |runner| {
        apply(&runner.world, before);
        perform(runner, "settle").await;
        let findings = ask(&runner.world, Ask::apply(edit)).await.unwrap();
        let failing = [Down, Public, NewPublic].into_iter();
        let failing =
            Vec::from_iter(failing.filter(|effect| !failures(&findings, &[*effect], "").is_empty()));
        writeln!(out, "# {title}: {failing:?}").unwrap();
        view(&findings)
            .lines()
            .filter(|line| !line.starts_with("Plan:"))
            .for_each(|line| writeln!(out, "{line}").unwrap());
    });
}

#[test]
fn the_gate_fails_for_an_address_that_opens_and_for_no_other() {
    let mut out = String::new();
    let (own, protected) = (workers_dev("docs"), |name, is_open| site(name, is_open) + &login(&[]));
    for name in ["worker", "bucket"] {
        judged(&mut out, &format!("open a {name}"), &protected(name, false), &site(name, true));
        judged(&mut out, &format!("close a {name}"), &protected(name, true), &site(name, false));
    }
    let previews = site("worker", false).replace("workersDev", "previewsEnabled: true, workersDev");
    judged(&mut out, "open previews", &protected("worker", false), &previews);
    judged(&mut out, "open a public Worker", &site("worker", false), &site("worker", true));
    judged(
        &mut out,
        "open and cover",
        &protected("worker", false),
        &(site("worker", true) + &login(&[&own])),
    );
    judged(&mut out, "cover", &protected("worker", true), &login(&[&own]));
    judged(&mut out, "first login", &site("wrangler", true), &login(&[]));
    judged(&mut out, "new project", &login(&[]), &protected("pages", true));
    judged(&mut out, "new bucket", &login(&[]), &protected("bucket", true));
    judged(&mut out, "domain for an open Worker", &login(&[]), &protected("wrangler", true));
    let adopted = "theirs, annotations: {kflare.dev/adoption-policy: adopt}";
    judged(
        &mut out,
        "adoption",
        &login(&[]),
        &resource("PagesProject", adopted, "name: theirs, productionBranch: main"),
    );
    expect![[r#"
        # open a worker: [Public, NewPublic]
        ! docs.sandbox-01234567.workers.dev is new and public
            Why      WorkerScript default/docs had a login at docs.example.com, but here, no Access application covers it
        # close a worker: []
        # open a bucket: [Public, NewPublic]
        ! pub-37dc958f1a3f5f4fa6f2463d89544287.r2.dev is new and public
            Why      R2Bucket default/docs had a login at docs.example.com, but here, no Access application covers it
        # close a bucket: []
        # open previews: [Public, NewPublic]
        ! *-docs.sandbox-01234567.workers.dev is new and public
            Why      WorkerScript default/docs had a login at docs.example.com, but here, no Access application covers it
        # open a public Worker: [NewPublic]
        ! docs.sandbox-01234567.workers.dev is new and public
            Why      no AccessApplication covers it
        # open and cover: []
        + docs.sandbox-01234567.workers.dev is new, behind a login
            Admits   me@example.com
        # cover: []
        ~ docs.sandbox-01234567.workers.dev gets a login
            Admits   me@example.com
        # first login: []
        ~ docs.example.com gets a login
            Why      strangers get the same content at wrangled.sandbox-01234567.workers.dev; set workers_dev = false in Wrangler's configuration and deploy, or add it to spec.destinations of the AccessApplication
            Admits   me@example.com
        # new project: [NewPublic]
        ! docs.pages.dev is new and public
            Why      no Access application covers it
        + docs.example.com is new, behind a login
            Why      it has a login, but strangers get the same content at docs.pages.dev; add it and *.docs.pages.dev to spec.destinations of the AccessApplication
            Admits   me@example.com
        # new bucket: [NewPublic]
        ! pub-<docs>.r2.dev is new and public
            Why      no Access application covers it
        + docs.example.com is new, behind a login
            Why      it has a login, but strangers get the same content at pub-<docs>.r2.dev; set spec.r2Dev to false on R2Bucket default/docs
            Admits   me@example.com
        # domain for an open Worker: []
        + docs.example.com is new, behind a login
            Why      it has a login, but strangers get the same content at wrangled.sandbox-01234567.workers.dev; set workers_dev = false in Wrangler's configuration and deploy, or add it to spec.destinations of the AccessApplication
            Admits   me@example.com
        # adoption: []
    "#]].assert_eq(&out);
}

#[test]
fn every_kind_that_a_domain_can_lead_to_has_an_address_in_the_trace() {
    use kinds::names::routing::{BUCKET_KIND, PAGES_KIND, WORKER_KIND};
    let domains = kinds::KINDS
        .iter()
        .filter(|kind| kind.identity.conflict == kinds::Reason::HostnameConflict && kind.identity.fixed_key);
    let targets = domains.flat_map(|kind| kind.references).map(|reference| reference.kind);
    let sites = BTreeSet::from_iter(targets.filter(|kind| *kind != "Zone"));
    assert_eq!(sites, BTreeSet::from([BUCKET_KIND, PAGES_KIND, WORKER_KIND]));
}
