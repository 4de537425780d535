//! Does what a reader of the manual does, and checks what that reader would look at.

use std::time::Duration;

use harness::checker::visitors;
use harness::scenario::{Mode, Runner};
use harness::world::{Connectors, World};
use kinds::json::as_text;
use kinds::names;
use lab::simulation::checker;
use serde_json::{Value, json};

use super::walk::{Guide, Wait, Walk};

/// The time between two looks at the cluster.
const PAUSE: Duration = Duration::from_secs(20);
/// The looks after which the reader gives up. They take five minutes, like the `kubectl wait` of the guides.
const LOOKS_MAX: usize = 15;
/// The status of a tunnel that has just been connected lags behind by up to ten minutes.
const CATCH_UP: Duration = Duration::from_secs(11 * 60);
/// Long enough for two drift checks.
const REST: Duration = Duration::from_secs(2 * 60 * 60);

pub(super) struct Reader<'w> {
    walk: &'w Walk,
    runner: Runner,
    connectors: Connectors,
    /// The manifests whose objects the installation has already, such as the account. The reader does not delete them.
    installed: Vec<&'w Value>,
    seen_waits: Vec<&'w Wait>,
}

impl<'w> Reader<'w> {
    pub(super) async fn new(walk: &'w Walk) -> Self {
        let mut runner = Runner::new(walk.setup.clone(), Mode { history: true, ..Mode::default() }).unwrap();
        Box::pin(runner.run()).await.unwrap_or_else(|failure| panic!("{failure}"));
        let manifests = walk.guides.iter().flat_map(Guide::objects);
        let installed = manifests.filter(|manifest| live(&runner.world, manifest).is_some()).collect();
        Self { walk, runner, connectors: Connectors::default(), installed, seen_waits: Vec::new() }
    }

    /// Applies a guide's manifests. Then every resource of the cluster must become Ready, and every host must be served.
    pub(super) async fn follow(&mut self, guide: &Guide) -> Result<(), String> {
        let page = &guide.page;
        for block in &guide.blocks {
            for manifest in block {
                let applied =
                    self.runner.world.kubernetes.apply_strictly(expanded(&self.runner.world, manifest));
                applied.map_err(|status| format!("{page}: {}", status.message))?;
            }
            self.pause().await;
        }
        for step in &guide.steps {
            Box::pin(self.runner.step(step)).await.map_err(|failure| failure.to_string())?;
        }
        for _ in 0..LOOKS_MAX {
            if faults(&self.runner.world).is_empty() {
                return Ok(());
            }
            self.pause().await;
        }
        Err(format!("after following {page}:\n  {}", faults(&self.runner.world).join("\n  ")))
    }

    pub(super) async fn rest(&mut self) -> Result<(), String> {
        self.runner.world.advance(CATCH_UP).await;
        let writes = self.runner.world.advance(REST).await.writes;
        if writes.total() == 0 { Ok(()) } else { Err(format!("at rest, the operator made {writes:?}")) }
    }

    /// Deletes a guide's objects, while those of all other guides stay.
    pub(super) async fn undo(&mut self, guide: &Guide) -> Result<(), String> {
        let own = Vec::from_iter(guide.objects().filter(|object| !self.walk.shared.contains(&title(object))));
        self.delete(own).await.map_err(|left| format!("after deleting the objects of {}:{left}", guide.page))
    }

    pub(super) async fn undo_all(&mut self) -> Result<(), String> {
        let all = Vec::from_iter(self.walk.guides.iter().flat_map(Guide::objects));
        self.delete(all).await.map_err(|left| format!("after deleting all objects:{left}"))
    }

    /// Deletes objects, and confirms the deletions that the walk lists. The error names the objects that stay.
    async fn delete(&mut self, mut manifests: Vec<&Value>) -> Result<(), String> {
        manifests.retain(|manifest| !self.installed.contains(manifest));
        let kubernetes = self.runner.world.kubernetes.clone();
        for manifest in &manifests {
            // Several guides may have the same object.
            if live(&self.runner.world, manifest).is_some() {
                let (kind, namespace, name) = place(manifest);
                kubernetes.delete(kind, namespace, name).unwrap();
            }
        }
        let mut left = Vec::new();
        for _ in 0..LOOKS_MAX {
            self.pause().await;
            left = Vec::from_iter(manifests.iter().filter_map(|manifest| live(&self.runner.world, manifest)));
            if left.is_empty() {
                return Ok(());
            }
            for object in &left {
                let message = as_text(&ready(object)["message"]);
                let is_listed =
                    |wait: &&Wait| wait.object == title(object) && message.contains(&wait.protects);
                let Some(wait) = self.walk.waits.iter().find(is_listed) else { continue };
                self.seen_waits.push(wait);
                let (kind, namespace, name) = place(object);
                let confirmation =
                    json!({ "metadata": { "annotations": { names::DELETION_POLICY: "delete" } } });
                kubernetes.patch(kind, namespace, name, confirmation).unwrap();
            }
        }
        Err(left.iter().flat_map(|object| ["\n  ".to_owned(), described(object)]).collect())
    }

    /// Returns what the checkers find in the whole walk, and the entries of its list that no deletion has needed.
    pub(super) async fn finish(mut self) -> Vec<String> {
        let world = &mut self.runner.world;
        let mut problems = checker::promises(world);
        problems.extend(
            Box::pin(visitors::disagreements(world, Some(cli::commands::sandbox::adapters::verdicts))).await,
        );
        let unseen = self.walk.waits.iter().filter(|wait| !self.seen_waits.contains(wait));
        problems.extend(unseen.map(|wait| format!("no deletion matches {wait:?}; remove its line")));
        problems
    }

    async fn pause(&mut self) {
        self.runner.world.advance(PAUSE).await;
        self.connectors.follow(&self.runner.world);
    }
}

/// The resources that are not Ready or, if all are, the requests that fail.
fn faults(world: &World) -> Vec<String> {
    let resources = world.resources().into_iter().map(|(_, resource)| resource);
    let unready = resources.filter(|resource| ready(resource)["status"] != "True");
    let unready = Vec::from_iter(unready.map(|resource| described(&resource)));
    if unready.is_empty() { visitors::unserved(world) } else { unready }
}

/// Replaces `$(kubectl get KIND NAME -o jsonpath='{.FIELD}')` in a field of the spec, as the shell would.
fn expanded(world: &World, manifest: &Value) -> Value {
    let mut expanded = manifest.clone();
    let spec = expanded.get_mut("spec").and_then(Value::as_object_mut);
    for value in spec.into_iter().flat_map(|spec| spec.values_mut()) {
        let Some(command) = as_text(value).strip_prefix("$(") else { continue };
        let words = Vec::from_iter(command.split([' ', '{', '}']));
        let ["kubectl", "get", kind, name, "-o", "jsonpath='", path, "')"] = words[..] else {
            panic!("a walk cannot run {value}")
        };
        let kind = &harness::world::ResourceType::named(kind).unwrap().kind;
        let object = world.kubernetes.get(kind, place(manifest).1, name).unwrap();
        *value =
            object.pointer(&path.replace('.', "/")).unwrap_or_else(|| panic!("{value} is empty")).clone();
    }
    expanded
}

/// The kind, namespace and name of an object.
fn place(object: &Value) -> (&str, Option<&str>, &str) {
    let metadata = &object["metadata"];
    (as_text(&object["kind"]), metadata["namespace"].as_str(), as_text(&metadata["name"]))
}

fn live(world: &World, manifest: &Value) -> Option<Value> {
    let (kind, namespace, name) = place(manifest);
    world.kubernetes.get(kind, namespace, name)
}

/// `KIND/NAME`, as a walk names an object.
fn title(object: &Value) -> String {
    let (kind, _, name) = place(object);
    format!("{}/{name}", kind.to_lowercase())
}

fn ready(object: &Value) -> &Value {
    let mut conditions = object["status"]["conditions"].as_array().into_iter().flatten();
    conditions.find(|condition| condition["type"] == names::READY).unwrap_or(&Value::Null)
}

fn described(object: &Value) -> String {
    format!("{} {}: {}", title(object), ready(object)["reason"], ready(object)["message"])
}
