//! Tests of `kflare export` against the in-memory Cloudflare API, and their shared helpers.

mod access;
mod account;
mod again;
mod annotation;
mod bind;
mod changed;
mod coverage;
mod external_dns;
pub(crate) mod fill;
mod logins;
mod page_rules;
mod real_answers;
mod round_trip;
pub(crate) mod unread;
mod zone_file;

use clap::Parser;
use harness::world::{ACCOUNT_ID, Options, TOKEN, World};
use serde_json::{Value, json};

use super::*;
use crate::command_line::{Cli, Command};
use crate::commands::plan::tests::in_world;

pub(crate) struct Output {
    documents: Vec<convert::Document>,
    pub(crate) summary: String,
}

impl Output {
    fn of(mut inventory: Inventory, arguments: &ExportArguments) -> Self {
        let documents = convert::all(&mut inventory, arguments, &ProgressHandle::default()).unwrap();
        Self { summary: summary::render(&inventory, &documents, arguments), documents }
    }

    pub(crate) fn text(&self) -> String {
        self.documents.iter().map(|document| document.text.as_str()).collect()
    }

    fn objects(&self) -> Vec<Value> {
        manifest::parse("a.yaml", &self.text()).unwrap().into_iter().map(|manifest| manifest.object).collect()
    }

    /// `Kind/name` of each manifest.
    pub(crate) fn names(&self) -> Vec<String> {
        let name = |it: Value| {
            format!("{}/{}", it["kind"].as_str().unwrap(), it["metadata"]["name"].as_str().unwrap())
        };
        self.objects().into_iter().map(name).collect()
    }
}

fn arguments(flags: &str) -> ExportArguments {
    match Cli::try_parse_from(["kflare", "export"].into_iter().chain(flags.split_whitespace()))
        .unwrap()
        .command
    {
        Command::Export(arguments) => *arguments,
        other => panic!("{other:?}"),
    }
}

/// Exports the world's account, which must get no write.
pub(crate) async fn export(world: &World, flags: &str) -> anyhow::Result<Output> {
    export_beside(world, flags, true).await
}

pub(crate) async fn export_beside(world: &World, flags: &str, has_cluster: bool) -> anyhow::Result<Output> {
    let (arguments, (client, transport, config)) = (arguments(flags), world.ways());
    let (reader, writes) =
        (Reader::new(transport, Secret::parse(TOKEN.as_bytes())?, &config), world.cloudflare.log().writes());
    let mut inventory = read::account(&reader, ACCOUNT_ID, &arguments, &ProgressHandle::default()).await?;
    let cluster =
        has_cluster.then_some((client, String::new())).ok_or(crate::cluster::ClusterError::NoCluster);
    in_cluster::mark(&mut inventory, &reader, ACCOUNT_ID, std::future::ready(cluster)).await;
    assert_eq!(world.cloudflare.log().writes(), writes);
    Ok(Output::of(inventory, &arguments))
}

fn add_zone(world: &World, name: &str) -> String {
    let zone = world.cloudflare.add_zone(ACCOUNT_ID, name, sandbox::cloudflare::Plan::Enterprise);
    world.cloudflare.activate_zone(&zone);
    zone
}

fn add_record(world: &World, zone: &str, record_type: &str, name: &str, content: &str) -> String {
    world.cloudflare.put_record(zone, json!({"type": record_type, "name": name, "content": content})).unwrap()
}

#[track_caller]
fn put(world: &World, product: &str, scope: &str, object: Value) -> String {
    world.cloudflare.put_object(product, scope, &object).unwrap_or_else(|why| panic!("{why}: {object}"))
}
