//! Parses a walk: a scenario with three more commands, `guide`, `shared` and `waits`.

use std::fs;
use std::path::Path;

use harness::scenario::{Script, Step};
use harness::world::ResourceType;
use serde_json::Value;

use super::pages;
use crate::repository::root;

pub(super) struct Walk {
    /// The lines before the first guide, which create what the guides take for granted.
    pub(super) setup: Script,
    pub(super) guides: Vec<Guide>,
    /// The objects that later guides need, as `KIND/NAME`. They are deleted only together with all others.
    pub(super) shared: Vec<String>,
    pub(super) waits: Vec<Wait>,
}

pub(super) struct Guide {
    pub(super) page: String,
    /// Its manifests, each with its namespace.
    pub(super) blocks: Vec<Vec<Value>>,
    /// What the reader does, and can expect, after applying them.
    pub(super) steps: Vec<Step>,
}

/// A deletion that may wait for the reader.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Wait {
    /// `KIND/NAME`.
    pub(super) object: String,
    /// The part of its message that says what the wait protects.
    pub(super) protects: String,
}

impl Walk {
    pub(super) fn all() -> Vec<Self> {
        let files = root().join("crates/cli/tests/it/manual").read_dir().unwrap();
        let mut paths = Vec::from_iter(files.map(|file| file.unwrap().path()));
        paths.retain(|path| path.extension().is_some_and(|extension| extension == "txt"));
        paths.sort();
        paths.iter().map(|path| Self::read(path)).collect()
    }

    fn read(path: &Path) -> Self {
        let (mut guides, mut shared, mut waits) = (Vec::new(), Vec::new(), Vec::new());
        let text = fs::read_to_string(path).unwrap();
        let mut scenario = String::new();
        for (index, line) in text.lines().enumerate() {
            match Vec::from_iter(line.split_whitespace()).as_slice() {
                ["guide", page, options @ ..] => guides.push((index + 1, Guide::new(page, options))),
                ["shared", object] => shared.push((*object).to_owned()),
                ["waits", object, words @ ..] if !words.is_empty() => {
                    waits.push(Wait { object: (*object).to_owned(), protects: words.join(" ") });
                }
                _ => scenario += line,
            }
            // Every line keeps its number.
            scenario += "\n";
        }
        let name = path.file_name().unwrap().to_str().unwrap();
        let mut setup =
            Script::parse(name, path.parent().unwrap(), &scenario).unwrap_or_else(|error| panic!("{error}"));
        for (line, guide) in guides.iter_mut().rev() {
            guide.steps = setup.steps.split_off(setup.steps.partition_point(|step| step.line < *line));
        }
        Self { setup, guides: guides.into_iter().map(|(_, guide)| guide).collect(), shared, waits }
    }
}

impl Guide {
    fn new(page: &str, options: &[&str]) -> Self {
        let (namespace, zone_namespace) = match options {
            ["-n", namespace] => (*namespace, None),
            ["-n", namespace, "zone-in", zone_namespace] => (*namespace, Some(*zone_namespace)),
            _ => panic!("usage: guide {page} -n NAMESPACE [zone-in NAMESPACE]"),
        };
        let mut blocks = pages::blocks(page);
        for object in blocks.iter_mut().flatten() {
            let kind = ResourceType::named(object["kind"].as_str().unwrap());
            if kind.is_some_and(|kind| kind.namespaced) && object["metadata"]["namespace"].is_null() {
                object["metadata"]["namespace"] = namespace.into();
            }
            // docs/dns.md tells the reader to add this.
            if let (Some(zone_namespace), Some(zone)) = (zone_namespace, object.pointer_mut("/spec/zoneRef"))
            {
                zone["namespace"] = zone_namespace.into();
            }
        }
        Self { page: page.to_owned(), blocks, steps: Vec::new() }
    }

    pub(super) fn objects(&self) -> impl Iterator<Item = &Value> {
        self.blocks.iter().flatten()
    }
}
