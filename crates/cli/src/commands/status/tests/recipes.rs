//! Applies each file of `deploy/recipes`, and asks the simulated edge about the URLs that its comment lists.

use std::fs;

use harness::edge::{Edge, Entry};
use kinds::json::{as_items, as_text};

use super::*;

/// Returns the namespaces and the Services that the Ingresses of a recipe need.
fn prerequisites(recipe: &str) -> String {
    let mut manifests = String::new();
    for manifest in crate::manifest::parse("recipe.yaml", recipe).unwrap() {
        let namespace = manifest.object["metadata"]["namespace"].as_str().unwrap_or("default");
        for path in as_items(&manifest.object["spec"]["rules"][0]["http"]["paths"]) {
            let service = &path["backend"]["service"];
            let (name, port) = (as_text(&service["name"]), &service["port"]["number"]);
            manifests += &format!(
                "---\napiVersion: v1\nkind: Namespace\nmetadata: {{name: {namespace}}}\n---\napiVersion: v1\nkind: Service\n\
                 metadata: {{name: {name}, namespace: {namespace}}}\nspec: {{ports: [{{port: {port}}}]}}\n"
            );
        }
    }
    manifests
}

#[test]
fn each_recipe_asks_for_a_login_where_it_says() {
    let files =
        Vec::from_iter(fs::read_dir("../../deploy/recipes").unwrap().map(|entry| entry.unwrap().path()));
    assert!(files.len() >= 5);
    for file in files {
        let recipe = fs::read_to_string(&file).unwrap();
        let urls = Vec::from_iter(
            recipe.lines().filter_map(|line| line.strip_prefix("#   https://")?.split_once(' ')),
        );
        assert!(!urls.is_empty(), "{file:?} lists no URL");
        beside_serving_cluster("", async |world| {
            apply(world, &prerequisites(&recipe));
            apply(world, &recipe);
            world.advance(std::time::Duration::from_mins(10)).await;
            let edge = Edge::new(&world.kubernetes, &world.cloudflare);
            for (url, who) in urls {
                let (host, path) = url.split_at(url.find('/').unwrap());
                let entry = match who.trim() {
                    "login" => Entry::Login,
                    "public" => Entry::Public,
                    other => panic!("{file:?}: {other}"),
                };
                assert_eq!(edge.visit(host, path), Some(entry), "{url}");
            }
            let report = report(&read(world, world.ways().0).await, None).unwrap();
            assert_eq!(report.state(), State::Ok, "{}", text::render(&report, false, Page::plain(100)));
        });
    }
}
