//! Tests that `kflare check` names what it could not read.

use super::*;
use crate::commands::export::tests::unread::every_kind;
use crate::commands::plan::tests::unread::{FORBIDDEN, RATE_LIMITED, Sweep};

fn installation(world: &World) -> Box<Installation> {
    Installation::new(Key::new(SECRET_NAMESPACE, names::LEASE), world.ways().2)
}

async fn check(world: &World, client: Client, cloudflare: Transport) -> anyhow::Result<String> {
    Ok(Check::run(client, String::new(), (cloudflare, true), installation(world), None)
        .await?
        .render(UNWRAPPED))
}

#[test]
fn a_check_of_every_kind_names_each_route_that_it_could_not_read() {
    in_world(Options::default(), async |world| {
        let (secrets, objects) = every_kind(world).await;
        apply(world, &secrets);
        objects.iter().for_each(|object| apply(world, &object.to_string()));
        run(world).await;
        let (client, cloudflare, config) = world.ways();
        let snapshot = Snapshot::read(&client, "", installation(world)).await.unwrap();
        let mut check =
            Check { client, server: String::new(), cloudflare, has_url: true, snapshot, visits: None };
        let (resources, _) = check.crds(&mut Report::default()).await;
        let accounts = async |cloudflare: Transport| {
            check.cloudflare = cloudflare;
            let mut report = Report::default();
            check.accounts(&mut report, &resources, &[], true).await;
            anyhow::Ok(report.render(UNWRAPPED))
        };
        let mut sweep = Sweep::default();
        sweep.cloudflare(world, "check", FORBIDDEN, accounts).await;
        let alone = async |cloudflare: Transport| {
            let (mut report, token) = (Report::default(), Secret::parse(TOKEN.as_bytes())?);
            accounts::alone(&mut report, TokenCheck::new("Token", "", token, &cloudflare, &config)).await;
            anyhow::Ok(report.render(UNWRAPPED))
        };
        sweep.cloudflare(world, "check --no-cluster", RATE_LIMITED, alone).await;
        sweep.finish(30);
    });
}

#[test]
fn a_check_of_routes_names_each_request_that_failed() {
    in_balanced_world(async |world| {
        apply(world, &balancers::manifests());
        run(world).await;
        let (client, cloudflare, _) = world.ways();
        let mut sweep = Sweep::failing_late();
        sweep
            .cloudflare(world, "check", RATE_LIMITED, async |cloudflare| {
                check(world, client.clone(), cloudflare).await
            })
            .await;
        sweep.kubernetes(world, "check", async |client| check(world, client, cloudflare.clone()).await).await;
        sweep.finish(60);
    });
}

#[test]
fn a_load_balancer_needs_the_permission_to_see_logins() {
    let manifests = manifest::parse("a.yaml", &balancers::manifests()).unwrap();
    let needs = super::super::permissions::Needs::of(&manifests, &flags("")).unwrap().json();
    let mut permissions = needs["permissions"].as_array().unwrap().iter();
    let logins =
        permissions.find(|permission| permission["name"] == "Access: Apps and Policies: Read").unwrap();
    assert_eq!(logins["kinds"], json!(["LoadBalancer"]));
}
