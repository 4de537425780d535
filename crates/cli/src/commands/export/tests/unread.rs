//! Tests that an export names what it could not read.

use harness::random::Random;

use super::fill::Filler;
use super::*;
use crate::commands::plan::tests::unread::{FORBIDDEN, Sweep};

pub(crate) const EMPTY_ZONE: &str = "empty.example.net";

/// Fills Cloudflare with objects of every kind, without the zones that only repeat the first.
fn fill(world: &World) {
    Filler { world, random: Random::new(7) }.fill();
    let is_repetition = |zone: &&Value| zone["name"].as_str().unwrap().ends_with(".org");
    for zone in world.cloudflare.zones().iter().filter(is_repetition) {
        world.cloudflare.remove_zone(zone["id"].as_str().unwrap());
    }
}

/// Fills Cloudflare, and returns the Secrets and the manifests that adopt its objects. Of the many rules, it adopts two of a kind.
pub(crate) async fn every_kind(world: &World) -> (String, Vec<Value>) {
    fill(world);
    add_zone(world, EMPTY_ZONE);
    let output = export(world, "-n default --account-ref main").await.unwrap();
    let mut objects = output.objects();
    for kind in kinds::KINDS.iter().filter(|kind| kind.traits().is_ordered) {
        let rules = Vec::from_iter(objects.extract_if(.., |object| object["kind"] == kind.name));
        objects.extend(rules.into_iter().take(2));
    }
    (round_trip::secrets(world, &output), objects)
}

#[test]
fn an_export_names_each_route_that_it_could_not_read() {
    in_world(Options::default(), async |world| {
        fill(world);
        let (arguments, config) = (arguments(""), world.ways().2);
        let export = async |transport| {
            let reader = Reader::new(transport, Secret::parse(TOKEN.as_bytes()).unwrap(), &config);
            let mut inventory =
                read::account(&reader, ACCOUNT_ID, &arguments, &ProgressHandle::default()).await?;
            // The conversion takes most of the time, and is needed only to report an object that was skipped.
            let problems = summary::problems(&inventory, &arguments);
            if !Sweep::names_failure(&problems) {
                convert::all(&mut inventory, &arguments, &ProgressHandle::default())?;
            }
            anyhow::Ok(summary::problems(&inventory, &arguments))
        };
        let mut sweep = Sweep::default();
        sweep.cloudflare(world, "export", FORBIDDEN, export).await;
        sweep.finish(50);
    });
}
