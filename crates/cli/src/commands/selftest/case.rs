//! The test object of each kind, from the `[selftest]` section of its table, and how to recognize it in Cloudflare.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use kinds::Kind;
use kinds::table::IdFormat;
use resources::shape::inventory::ObjectList;
use serde::Deserialize;
use serde_json::{Map, Value};

pub(super) const ACCOUNT: &str = "CloudflareAccount";
pub(super) const ZONE: &str = "Zone";

/// The specs, with the placeholders of [`Target::fill`].
pub(super) const TEMPLATES: &str = include_str!("cases.json");

const PREFIX: &str = "kflare-selftest-";

/// The length of a run's number in hexadecimal.
const RUN_DIGITS: usize = 8;

/// A rule has no key, so this field holds its name.
pub(super) const DESCRIPTION: &str = "description";

#[derive(Deserialize)]
pub(super) struct Case {
    pub(super) spec: Map<String, Value>,
    pub(super) edit: Option<Map<String, Value>>,
    needs: Option<String>,
    billed: bool,
}

/// Returns `None` for a kind that is only read.
pub(super) fn of(kind: &Kind) -> Option<&'static Case> {
    static CASES: LazyLock<BTreeMap<String, Case>> = LazyLock::new(|| {
        let all: Map<String, Value> = serde_json::from_str(TEMPLATES).unwrap_or_default();
        all.into_iter().filter_map(|(kind, case)| Some((kind, serde_json::from_value(case).ok()?))).collect()
    });
    CASES.get(kind.name)
}

/// Whether the kind's test object may cost money.
pub(super) fn is_billed(kind: &Kind) -> bool {
    of(kind).is_some_and(|case| case.billed)
}

/// Returns what the user should know about the kind's test object before confirming.
pub(super) fn note(kind: &Kind) -> &'static str {
    if kind.traits().is_ordered {
        " (disabled)"
    } else if is_billed(kind) {
        " (may be billed)"
    } else {
        ""
    }
}

/// Returns the kind whose test object must exist while this one is tested.
pub(super) fn needs(kind: &Kind) -> Option<&'static str> {
    let parent = kind.parent().map(|it| it.kind).filter(|it| ![ACCOUNT, ZONE].contains(it));
    of(kind).and_then(|case| case.needs.as_deref()).or(parent)
}

/// Applies `--kinds`. Every run starts with the account and the zone, so they are left out.
pub(super) fn selected(asked: &[&Kind]) -> Vec<&'static Kind> {
    let chains =
        asked.iter().flat_map(|it| std::iter::successors(Some(it.name), |it| needs(kinds::kind(it)?)));
    let names = Vec::from_iter(chains);
    let all = kinds::KINDS
        .iter()
        .copied()
        .filter(|it| ![ACCOUNT, ZONE, kinds::names::routing::PUBLISHER_KIND].contains(&it.name));
    all.filter(|it| names.is_empty() || names.contains(&it.name)).collect()
}

/// Whether the kind's object is an API token, which has no name in its spec and cannot be exported.
pub(super) fn is_token(kind: &Kind) -> bool {
    kind.traits().is_credential
}

fn name_field(kind: &Kind) -> &'static str {
    kind.identity.key.first().unwrap_or(&DESCRIPTION)
}

/// Returns the name in a Cloudflare object or a request body.
pub(super) fn name_of<'o>(kind: &Kind, object: &'o Value) -> Option<&'o str> {
    match kind.identity.format {
        // kflare names a token after its resource, and adds a tag.
        _ if is_token(kind) => {
            Some(object["name"].as_str()?.strip_prefix("kflare default/")?.split_once(" [")?.0)
        }
        IdFormat::Name => kind.id_of(object),
        _ => object.pointer(kind.field(name_field(kind))?.wire)?.as_str(),
    }
}

/// The place and the name of the test objects.
#[derive(Clone, Default)]
pub(super) struct Target {
    pub(super) account: String,
    /// The zone's name in Punycode.
    pub(super) zone: String,
    /// The zone as Cloudflare returns it.
    pub(super) zone_object: Value,
    /// The run's random number. `None` stands for every run, in `--cleanup`.
    pub(super) run: Option<u32>,
}

impl Target {
    pub(super) fn name(&self) -> String {
        self.fill("{name}")
    }

    pub(super) fn fill(&self, template: &str) -> String {
        self.fill_for(self.run.unwrap_or_default(), template)
    }

    fn fill_for(&self, run: u32, template: &str) -> String {
        let name = format!("{PREFIX}{run:0RUN_DIGITS$x}");
        template
            .replace("{name}", &name)
            .replace("{list}", &name.replace('-', "_"))
            .replace("{zone}", &self.zone)
    }

    /// Returns the name that the kind's object gets, or that of its parent for a document.
    pub(super) fn title(&self, kind: &Kind) -> Option<String> {
        if is_token(kind) {
            return Some(self.name());
        }
        Some(self.fill(of(kind)?.spec.get(name_field(kind))?.as_str().unwrap_or("{name}")))
    }

    /// Whether a name is exactly what the template gives.
    pub(super) fn matches(&self, template: &str, name: &str) -> bool {
        let named = || u32::from_str_radix(name.get(PREFIX.len()..PREFIX.len() + RUN_DIGITS)?, 16).ok();
        // A template without the run's name proves nothing.
        ["{name}", "{list}"].iter().any(|start| template.starts_with(start))
            && self.run.or_else(named).is_some_and(|run| self.fill_for(run, template) == name)
    }

    /// Whether an object has the name of the kind's test object, from before or after the edit.
    pub(super) fn owns(&self, kind: &Kind, object: &Value) -> bool {
        let Some((case, name)) = of(kind).zip(name_of(kind, object)) else { return false };
        if is_token(kind) {
            return self.matches("{name}", name);
        }
        // Cloudflare may spell the zone in Unicode, and appends it to the name of a DNS record.
        let name = name.replace(self.zone_object["name"].as_str().unwrap_or(&self.zone), &self.zone);
        let is_record = kind.name == kinds::names::routing::RECORD_KIND;
        let name = name.strip_suffix(&format!(".{}", self.zone)).filter(|_| is_record).unwrap_or(&name);
        let specs = [&case.spec].into_iter().chain(&case.edit);
        specs.filter_map(|it| it.get(name_field(kind))?.as_str()).any(|template| self.matches(template, name))
    }

    /// Returns the ID of the zone or the account, if that is the kind's parent.
    pub(super) fn parent(&self, kind: &Kind) -> Option<&str> {
        match kind.parent()?.kind {
            ACCOUNT => Some(&self.account),
            ZONE => self.zone_object["id"].as_str(),
            _ => None,
        }
    }

    /// Returns the list that holds the kind's test object.
    pub(super) fn list(&self, kind: &'static Kind, parent: &str) -> Option<ObjectList> {
        let fits = |(field, value)| {
            of(kind).and_then(|it| it.spec.get::<String>(field)).is_none_or(|it| it == value)
        };
        let lists = ObjectList::all(kind, &self.account, parent);
        lists.iter().find(|list| list.fields.iter().all(fits)).cloned()
    }
}
