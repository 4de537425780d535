//! Tests what `kflare status`, `kflare check` and the metrics say about the addresses that Cloudflare gives to a site.

use std::fmt::Write as _;
use std::time::Duration;

use harness::checker::visitors::{Verdicts, compare};
use harness::scenario::Runner;

use super::visitors::series;
use super::*;
use crate::commands::check::tests::checked;
use crate::commands::plan::tests::addresses::{SITES, login, site, workers_dev};
use crate::commands::plan::tests::clusters::{perform, with_runner};
use crate::commands::plan::tests::output::{ZONE, record};

const HOST: &str = "docs.example.com";

/// Runs `test` once the host check has seen a site at [`HOST`].
fn with_site(manifests: &str, test: impl AsyncFnOnce(&mut Runner)) {
    with_runner("cf create worker wrangled subdomain.enabled=true", async |runner| {
        apply(&runner.world, manifests);
        perform(runner, "settle").await;
        runner.world.set_host_check_interval(Some(Duration::from_secs(300)));
        perform(runner, "advance 730s").await;
        Box::pin(test(runner)).await;
    });
}

/// Describes the site's hosts and the alerts, after holding all reports against each other and against the edge.
async fn described(world: &World) -> String {
    for verdicts in [Verdicts::of_operator(world), verdicts(world).await.unwrap()] {
        assert_eq!(compare(world, world, &verdicts), [""; 0]);
    }
    let (all, (failures, check)) =
        (report(&read(world, world.ways().0).await, None).unwrap(), checked(world).await);
    assert_eq!((all.exit_code() == 0, all.host_check.health.state), (failures == 0, State::Ok), "{check}");
    let measured = world.operator().unwrap().shared().measured();
    assert!(
        !measured.lines().any(|line| line.starts_with("kflare_host") && line.contains(".dev")),
        "{measured}"
    );
    let mut out = String::new();
    for host in all.hosts.iter().filter(|host| host.name != "web.example.com") {
        let (label, cause) =
            (diagnosis::report::words(host.access, host.entry), host.cause().unwrap_or_default());
        writeln!(out, "{}", format!("{:?} {} {label} {cause}", host.state, host.name).trim_end()).unwrap();
        if let Some(link) = host.causing_link() {
            assert!(check.contains(&link.health.message), "{check}");
        }
    }
    series(world).iter().for_each(|line| writeln!(out, "{line}").unwrap());
    out
}

#[test]
fn an_open_address_is_named_behind_a_login_and_is_no_fault_without_one() {
    let mut out = String::new();
    for name in SITES {
        with_site(&site(name, true), async |runner| {
            let public = described(&runner.world).await;
            assert!(
                public.lines().all(|line| line.starts_with("Ok") && line.ends_with(" public")),
                "{public}"
            );
            apply(&runner.world, &login(&[]));
            perform(runner, "advance 6m").await;
            write!(out, "# {name}\n{}", described(&runner.world).await).unwrap();
        });
    }
    expect![[r#"
        # worker
        Warning docs.example.com partly public Access (AccessApplication default/docs): strangers get the same content at docs.sandbox-01234567.workers.dev; set spec.workersDev to false on WorkerScript default/docs, or add it to spec.destinations of the AccessApplication
        Ok docs.sandbox-01234567.workers.dev public
        # wrangler
        Warning docs.example.com partly public Access (AccessApplication default/docs): strangers get the same content at wrangled.sandbox-01234567.workers.dev; set workers_dev = false in Wrangler's configuration and deploy, or add it to spec.destinations of the AccessApplication
        Ok wrangled.sandbox-01234567.workers.dev public
        # route
        Warning docs.example.com partly public Access (AccessApplication default/docs): strangers get the same content at wrangled.sandbox-01234567.workers.dev; set workers_dev = false in Wrangler's configuration and deploy, or add it to spec.destinations of the AccessApplication
        Ok wrangled.sandbox-01234567.workers.dev public
        # pages
        Warning docs.example.com partly public Access (AccessApplication default/docs): strangers get the same content at docs.pages.dev; add it and *.docs.pages.dev to spec.destinations of the AccessApplication
        Ok docs.pages.dev public
        # bucket
        Warning docs.example.com partly public Access (AccessApplication default/docs): strangers get the same content at pub-37dc958f1a3f5f4fa6f2463d89544287.r2.dev; set spec.r2Dev to false on R2Bucket default/docs
        Ok pub-37dc958f1a3f5f4fa6f2463d89544287.r2.dev public
    "#]].assert_eq(&out);
}

#[test]
fn an_application_that_covers_each_address_ends_the_warning() {
    let (own, mut out) = (workers_dev("docs"), String::new());
    with_site(&site("worker", true), async |runner| {
        perform(runner, r#"patch workerscript/docs {"spec": {"previewsEnabled": true}}"#).await;
        let previews = format!("*-{own}");
        for covered in [&[&*format!("{own}/admin")][..], &[&own], &[&own, &previews]] {
            apply(&runner.world, &login(covered));
            perform(runner, "advance 6m").await;
            write!(out, "# {covered:?}\n{}", described(&runner.world).await).unwrap();
        }
    });
    with_site(&(site("pages", true) + &login(&["docs.pages.dev"])), async |runner| {
        write!(out, "# no deployment\n{}", described(&runner.world).await).unwrap();
        perform(runner, "cf set pages-project docs deployments=1\nadvance 6m").await;
        write!(out, "# a deployment\n{}", described(&runner.world).await).unwrap();
        apply(&runner.world, &login(&["docs.pages.dev", "*.docs.pages.dev"]));
        perform(runner, "advance 6m").await;
        write!(out, "# both covered\n{}", described(&runner.world).await).unwrap();
    });
    with_site(&(site("wrangler", true) + &login(&[])), async |runner| {
        let own = workers_dev("wrangled");
        let steps = format!(
            r#"cf create access-policy Staff decision=allow {{"include": [{{"email": {{"email": "me@example.com"}}}}]}}
            cf create access-application {own} {{"policies": ["@access-policy/Staff"]}}
            advance 11m"#
        );
        perform(runner, &steps).await;
        write!(out, "# in the dashboard\n{}", described(&runner.world).await).unwrap();
    });
    expect![[r##"
        # ["docs.sandbox-01234567.workers.dev/admin"]
        Ok *-docs.sandbox-01234567.workers.dev public
        Warning docs.example.com partly public Access (AccessApplication default/docs): strangers get the same content at docs.sandbox-01234567.workers.dev and *-docs.sandbox-01234567.workers.dev; set spec.workersDev and spec.previewsEnabled to false on WorkerScript default/docs, or add both to spec.destinations of the AccessApplication
        Warning docs.sandbox-01234567.workers.dev partly public Access (AccessApplication default/docs): strangers get the same content at *-docs.sandbox-01234567.workers.dev; set spec.previewsEnabled to false on WorkerScript default/docs, or add it to spec.destinations of the AccessApplication
        # ["docs.sandbox-01234567.workers.dev"]
        Ok *-docs.sandbox-01234567.workers.dev public
        Warning docs.example.com partly public Access (AccessApplication default/docs): strangers get the same content at *-docs.sandbox-01234567.workers.dev; set spec.previewsEnabled to false on WorkerScript default/docs, or add it to spec.destinations of the AccessApplication
        Warning docs.sandbox-01234567.workers.dev partly public Access (AccessApplication default/docs): strangers get the same content at *-docs.sandbox-01234567.workers.dev; set spec.previewsEnabled to false on WorkerScript default/docs, or add it to spec.destinations of the AccessApplication
        # ["docs.sandbox-01234567.workers.dev", "*-docs.sandbox-01234567.workers.dev"]
        Ok *-docs.sandbox-01234567.workers.dev behind Access
        Ok docs.example.com behind Access
        Ok docs.sandbox-01234567.workers.dev behind Access
        # no deployment
        Ok docs.example.com behind Access
        Ok docs.pages.dev behind Access
        # a deployment
        Ok *.docs.pages.dev public
        Warning docs.example.com partly public Access (AccessApplication default/docs): strangers get the same content at *.docs.pages.dev; add it to spec.destinations of the AccessApplication
        Warning docs.pages.dev partly public Access (AccessApplication default/docs): strangers get the same content at *.docs.pages.dev; add it to spec.destinations of the AccessApplication
        # both covered
        Ok *.docs.pages.dev behind Access
        Ok docs.example.com behind Access
        Ok docs.pages.dev behind Access
        # in the dashboard
        Ok docs.example.com behind Access
        Ok wrangled.sandbox-01234567.workers.dev behind Access
    "##]].assert_eq(&out);
}

#[test]
fn a_host_fails_only_if_a_manifest_closes_the_open_address() {
    let mut out = String::new();
    for (name, edit, object) in [
        ("worker", "cf set worker docs subdomain.enabled=true", "workerscript/docs"),
        ("worker", "cf set worker docs subdomain.previews_enabled=true", "workerscript/docs"),
        ("bucket", "cf set r2 eu/docs r2_dev=true", "r2bucket/docs"),
    ] {
        with_site(&(site(name, true) + &login(&[])), async |runner| {
            // The last host check has still seen it open.
            apply(&runner.world, &site(name, false));
            perform(runner, "advance 5s").await;
            let closed = format!("Ok {HOST} behind Access\n");
            assert_eq!(described(&runner.world).await, closed);
            perform(runner, &format!("advance 11m\n{edit}")).await;
            assert_ne!(checked(&runner.world).await.0, 0);
            perform(runner, "advance 11m").await;
            let all = report(&read(&runner.world, runner.world.ways().0).await, None).unwrap();
            let host = all.hosts.iter().find(|host| host.name == HOST).unwrap();
            assert_eq!((host.state, host.access, all.exit_code()), (State::Broken, Access::Partial, 2));
            writeln!(out, "{}\n{:?}", host.cause().unwrap(), series(&runner.world)).unwrap();
            perform(runner, &format!("annotate {object} kflare.dev/reconcile-at=now\nadvance 4m")).await;
            assert_eq!(described(&runner.world).await, closed);
        });
    }
    expect![[r#"
        Access (AccessApplication default/docs): strangers get the same content at docs.sandbox-01234567.workers.dev, although WorkerScript default/docs turns that off; to restore it, set annotation kflare.dev/reconcile-at on the WorkerScript to a new value, or to keep the change, set kflare.dev/paused
        ["kflare_host_open WorkerScript LoginChanged"]
        Access (AccessApplication default/docs): strangers get the same content at *-docs.sandbox-01234567.workers.dev, although WorkerScript default/docs turns that off; to restore it, set annotation kflare.dev/reconcile-at on the WorkerScript to a new value, or to keep the change, set kflare.dev/paused
        ["kflare_host_open WorkerScript LoginChanged"]
        Access (AccessApplication default/docs): strangers get the same content at pub-37dc958f1a3f5f4fa6f2463d89544287.r2.dev, although R2Bucket default/docs turns that off; to restore it, set annotation kflare.dev/reconcile-at on the R2Bucket to a new value, or to keep the change, set kflare.dev/paused
        ["kflare_host_open R2Bucket LoginChanged"]
    "#]].assert_eq(&out);
}

#[test]
fn an_address_that_cannot_be_read_is_no_fault() {
    with_runner(
        "cf create worker wrangled subdomain.enabled=true\nfault 403 1000 GET at /subdomain",
        async |runner| {
            apply(&runner.world, &(site("wrangler", true) + &login(&[])));
            runner.world.set_host_check_interval(Some(Duration::from_secs(300)));
            perform(runner, "advance 730s").await;
            let all = report(&read(&runner.world, runner.world.ways().0).await, None).unwrap();
            assert_eq!((all.state(), series(&runner.world)), (State::Ok, Vec::new()));
            assert_eq!(checked(&runner.world).await.0, 0);
        },
    );
}

#[test]
fn a_manifest_that_opens_an_address_is_judged_without_a_host_check() {
    with_runner("", async |runner| {
        let host = async |runner: &mut Runner, manifests: String| {
            apply(&runner.world, &manifests);
            perform(runner, "settle").await;
            followed(&read(&runner.world, runner.world.ways().0).await, HOST, None)
        };
        let open = host(runner, site("worker", true) + &login(&[])).await;
        assert_eq!((open.state, open.access), (State::Warning, Access::Partial));
        assert!(open.cause().unwrap().contains("docs.<subdomain>.workers.dev"), "{open:?}");
        let covered = host(runner, login(&[&workers_dev("docs")])).await;
        assert_eq!((covered.state, covered.access), (State::Ok, Access::Protected));
    });
}

#[test]
fn a_record_that_points_at_a_pages_project_needs_no_other_resource_to_name_its_address() {
    for name in ["docs", "other"] {
        let steps = format!("cf create pages-project {name}\ncf create pages-domain {HOST} status=active");
        with_runner(&steps, async |runner| {
            let zone = ZONE.replace(
                "{name: example-com}",
                "{name: example-com, annotations: {kflare.dev/adoption-policy: adopt}}",
            );
            let record = record("docs", "type: CNAME, content: docs.pages.dev, proxied: true");
            apply(&runner.world, &format!("{zone}{record}{}", login(&[])));
            runner.world.set_host_check_interval(Some(Duration::from_secs(300)));
            perform(runner, "advance 730s").await;
            let (_, check) = checked(&runner.world).await;
            assert!(check.contains("strangers get the same content at docs.pages.dev"), "{check}");
            apply(&runner.world, &login(&["docs.pages.dev"]));
            perform(runner, "advance 6m").await;
            let (_, check) = checked(&runner.world).await;
            assert!(!check.contains("pages.dev;"), "{check}");
        });
    }
}

#[test]
fn a_login_on_a_sites_own_address_names_its_open_previews() {
    let worker = site("worker", true).replace("workersDev: true", "workersDev: true, previewsEnabled: true");
    with_site(&worker, async |runner| {
        let own = workers_dev("docs");
        apply(&runner.world, &login(&[]).replace(HOST, &own));
        perform(runner, "advance 6m").await;
        let text = described(&runner.world).await;
        assert!(text.contains(&format!("Warning {own} partly public")), "{text}");
        assert!(text.contains(&format!("the same content at *-{own}")), "{text}");
    });
}
