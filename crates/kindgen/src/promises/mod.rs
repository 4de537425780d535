//! Derives the scenarios that check each promise for each kind, and for each field where it applies.
//!
//! There are too many to commit, so `crates/lab/tests/it/promises.rs` asks for them when it runs.
//!
//! | Module | Job |
//! |---|---|
//! | `stock`, `checks`, `fields`, `secrets`, `permissions`, `neighbours` | Fill the templates, one function for each promise |
//! | `scene` | Holds the resource of a check |
//! | `manifests` | Finds the manifests that a sample needs |
//! | `values` | Gives each optional field a spec with it and one without it |

mod checks;
mod fields;
mod manifests;
mod neighbours;
mod permissions;
mod scene;
mod secrets;
pub(crate) mod stock;
mod values;

use crate::project::{Kind, Project};
use crate::table::Table;

/// A rule that holds for every kind.
#[derive(Clone, Copy, Debug)]
pub struct Promise {
    /// Its name in exemptions and in the names of checks.
    pub name: &'static str,
    /// The rule, in one sentence.
    pub rule: &'static str,
    derive: fn(&mut Checklist<'_>),
}

/// All promises.
pub const PROMISES: [Promise; 24] = [
    Promise {
        name: "lifecycle",
        rule: "An object is created once, updated, repaired unless it is paused, and deleted, and causes no write while it is in sync",
        derive: stock::lifecycle,
    },
    Promise {
        name: "ownership",
        rule: "An object has one resource, is taken over only by adoption, and stays if it was adopted or is retained",
        derive: stock::ownership,
    },
    Promise {
        name: "parent",
        rule: "A resource waits for its parent, and the parent's deletion waits for the resource",
        derive: stock::parent,
    },
    Promise {
        name: "rollback",
        rule: "A field that a CRD rollback drops is no edit",
        derive: checks::rollback,
    },
    Promise {
        name: "dependency",
        rule: "Nothing is written or deleted for a resource that depends on one which has lost a field",
        derive: checks::dependency,
    },
    Promise {
        name: "rename",
        rule: "A rename finishes in either order, whatever the two resources compete for, and keeps the object",
        derive: checks::rename,
    },
    Promise {
        name: "rebuild",
        rule: "A rebuilt or restored cluster keeps a resource's object although the spec gives it another name",
        derive: checks::rebuild,
    },
    Promise {
        name: "wake",
        rule: "A blocked resource is woken when its blocker changes",
        derive: checks::wake,
    },
    Promise {
        name: "protection",
        rule: "An edit that removes a protection waits as its deletion would",
        derive: checks::protection,
    },
    Promise {
        name: "watch-order",
        rule: "No guard depends on the order of two watches",
        derive: checks::watch_order,
    },
    Promise { name: "empty", rule: "A create sends no empty value", derive: checks::empty },
    Promise {
        name: "unset",
        rule: "Removing a field does in Cloudflare what its `unset` key says",
        derive: fields::unset,
    },
    Promise {
        name: "rename-unset",
        rule: "A field that the spec drops is removed, also in the commit that renames the resource",
        derive: fields::rename_unset,
    },
    Promise {
        name: "keep",
        rule: "A field that the spec has never set keeps its value, through an adoption and an update, even if it has a default",
        derive: fields::keep,
    },
    Promise {
        name: "new-value",
        rule: "Ready means that Cloudflare has the value. If only a create can set it, a change is refused",
        derive: secrets::new_value,
    },
    Promise {
        name: "token",
        rule: "The key of a Secret that an account names as its token is never sent",
        derive: secrets::token,
    },
    Promise {
        name: "permissions",
        rule: "The printed permissions suffice to create, edit, check, export and delete, and each of them is needed",
        derive: permissions::permissions,
    },
    Promise {
        name: "deletion",
        rule: "A deletion waits only if the object has what the kind `loses`, and the manifest can then be applied again",
        derive: checks::deletion,
    },
    Promise {
        name: "prune",
        rule: "The deletion of a Namespace ends within three minutes, and a revert restores the resource with its data",
        derive: checks::prune,
    },
    Promise {
        name: "held-deletion",
        rule: "An edit is applied while the resource's deletion waits",
        derive: checks::held_deletion,
    },
    Promise {
        name: "freeze",
        rule: "A create, an edit and a deletion wait while the account is frozen, and go on when it is resumed",
        derive: checks::freeze,
    },
    Promise {
        name: "missing-reference",
        rule: "The Event about a missing reference is Normal for 30 seconds, and then a Warning",
        derive: checks::missing_reference,
    },
    Promise {
        name: "observer",
        rule: "A resource can observe the object that another one manages, and takes nothing from it",
        derive: neighbours::observer,
    },
    Promise {
        name: "instance",
        rule: "A change of `--instance-id` neither writes the rule of another instance nor leaves a copy",
        derive: neighbours::instance,
    },
];

/// Returns the key of the exemption that covers a subject of a promise.
#[must_use]
pub fn exemption<'t>(table: &'t Table, promise: &str, subject: &str) -> Option<&'t str> {
    table.promises.exempt.keys().map(String::as_str).find(|key| {
        let (promises, subjects) = key.split_once(' ').unwrap_or((key, "*"));
        promises.split(',').any(|name| name == promise)
            && subjects.split(", ").any(|pattern| values::selects(pattern, subject))
    })
}

/// One scenario.
#[derive(Clone, Debug)]
pub struct Check {
    /// The promise's name.
    pub promise: &'static str,
    /// `KIND/PROMISE/SUBJECT`, where the subject is a field, a sample or an order.
    pub name: String,
    /// The text of the scenario.
    pub scenario: String,
}

/// The checks of one kind.
#[derive(Debug)]
pub struct Checklist<'p> {
    project: &'p Project,
    /// The kind.
    pub kind: &'p Kind,
    /// The checks that it is not exempt from.
    pub checks: Vec<Check>,
    /// What has neither a check nor an exemption, and the entries of `[promises]` that have no effect. Each names the fix.
    pub gaps: Vec<String>,
    /// The promise whose checks are being derived.
    promise: &'static str,
    used_exemptions: Vec<&'p str>,
}

impl<'p> Checklist<'p> {
    /// Derives the checks of all kinds.
    #[must_use]
    pub fn all(project: &'p Project) -> Vec<Self> {
        project.kinds.iter().map(|kind| Self::of(project, kind)).collect()
    }

    fn of(project: &'p Project, kind: &'p Kind) -> Self {
        let (checks, gaps, used_exemptions) = Default::default();
        let mut list = Self { project, kind, checks, gaps, promise: "", used_exemptions };
        for promise in PROMISES {
            list.promise = promise.name;
            (promise.derive)(&mut list);
        }
        list.promise = "kustomize";
        for field in crate::stages::unlisted_references(kind) {
            if !list.is_exempt(&field) {
                list.gap(&format!("kustomize's file lacks {field}; add it to [[references]] or [[inputs]]"));
            }
        }
        let promises = &kind.table.promises;
        for (key, reason) in &promises.exempt {
            if !list.used_exemptions.contains(&key.as_str()) || reason.is_empty() {
                list.gap(&format!(
                    "the exemption {key:?} matches no check or has no reason; correct or remove it"
                ));
            }
        }
        let nested =
            Vec::from_iter(values::removable_fields(&kind.table).iter().map(|path| values::name_of(path)));
        for name in promises.fields.keys().filter(|name| !nested.contains(name)) {
            if !values::optional_fields(&kind.table).any(|field| field.name == *name) {
                list.gap(&format!("promises.fields.{name} is no optional field; correct or remove it"));
            }
        }
        list
    }

    fn gap(&mut self, problem: &str) {
        self.gaps.push(format!("{}: {problem}", self.kind.path));
    }

    fn is_exempt(&mut self, subject: &str) -> bool {
        let found = exemption(&self.kind.table, self.promise, subject);
        self.used_exemptions.extend(found);
        found.is_some()
    }

    /// Adds a check unless the kind is exempt from it. An error says why it cannot be derived.
    fn add(&mut self, subject: &str, scenario: Result<String, String>) {
        let promise = self.promise;
        match scenario {
            _ if self.is_exempt(subject) => {}
            Ok(scenario) => {
                let name = format!("{}/{promise}/{subject}", self.kind.table.kind);
                self.checks.push(Check { promise, name, scenario });
            }
            Err(problem) => {
                self.gap(&format!("{problem}, or give promises.exempt.\"{promise} {subject}\" a reason"))
            }
        }
    }
}
