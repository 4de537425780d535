//! [`Shape`]: the way in which Cloudflare stores the objects of a kind, and the [`Traits`] that follow from it.

use super::hooks::UploadHooks;

/// The way in which Cloudflare stores the objects of a kind. Only this crate and `resources::shape` look at it. All other code
/// asks for [`Traits`], so that a new shape does not change it.
#[derive(Clone, Copy, Debug)]
pub enum Shape {
    /// A JSON object in a collection.
    Object,
    /// A document that each parent has once.
    Singleton(Singleton),
    /// Settings of the parent, each of which is managed only if the spec names it.
    Settings(super::SettingsRoutes),
    /// A rule in a ruleset.
    Ruleset(Ruleset),
    /// Files and settings that are uploaded together.
    Upload(UploadRoute),
    /// An API token, which is known by its name and is rotated by making another.
    Token(TokenRoute),
}

/// Describes a kind whose objects are API tokens.
#[derive(Clone, Copy, Debug)]
pub struct TokenRoute {
    /// Path template of the list of permission groups.
    pub groups: &'static str,
    /// The account's spec field that grants rights.
    pub grants: &'static str,
}

/// What holds for all objects of one [`Shape`], and the words that messages use for them.
#[derive(Clone, Copy, Debug)]
pub struct Traits {
    /// The objects of a parent have an order, which `spec.priority` sets.
    pub is_ordered: bool,
    /// An object carries a ref that is derived from its resource's name. Only an adopted one is known by its ID.
    pub has_ref: bool,
    /// A spec can use the lists of its account, as `$name`.
    pub uses_lists: bool,
    /// Cloudflare can validate a write without storing it.
    pub has_dry_run: bool,
    /// The object is a part of its parent: it always exists, and goes by the parent's ID and name.
    pub is_part_of_parent: bool,
    /// A resource manages only the entries that it lists, and the others keep their state.
    pub is_partly_managed: bool,
    /// The object consists of independent settings: none is ever reset, and the failure of one leaves the others managed.
    pub has_settings: bool,
    /// The object has content that a reconcile builds with [`super::hooks::UploadHooks::upload`] and never reads back.
    pub has_opaque_content: bool,
    /// The object binds other objects, and uses them until its next write even if the spec has dropped them.
    pub has_bindings: bool,
    /// kflare notices if someone replaces the object with another of the same ID, and reports `AlreadyExists`.
    pub detects_replacement: bool,
    /// The object works outside the cluster. It is never adopted, exported or retained, and no annotation delays its revocation.
    pub is_credential: bool,
    /// Names the object after "the".
    pub noun: &'static str,
    /// Names the object after "already manages".
    pub this: &'static str,
    /// The verbs for a create, an update and a delete.
    pub verbs: [&'static str; 3],
    /// Describes a create after "will be".
    pub created: &'static str,
    /// Describes the delete of the object with this title, after "will".
    pub deletion: fn(title: &str) -> String,
}

impl Traits {
    /// The traits of a plain object.
    pub const PLAIN: Self = Self {
        is_ordered: false,
        has_ref: false,
        uses_lists: false,
        has_dry_run: false,
        is_part_of_parent: false,
        is_partly_managed: false,
        has_settings: false,
        has_opaque_content: false,
        has_bindings: false,
        detects_replacement: false,
        is_credential: false,
        noun: "object",
        this: "this object",
        verbs: ["create", "update", "delete"],
        created: "created",
        deletion: |title| format!("delete {title} from Cloudflare"),
    };
}

impl super::Kind {
    /// Returns the hooks of the upload shape, which do nothing for a kind with another shape.
    #[must_use]
    pub fn upload_hooks(&self) -> &'static UploadHooks {
        self.content_routes().map_or(&UploadHooks::NONE, |route| route.hooks)
    }

    /// Returns what follows from the kind's shape.
    #[must_use]
    pub const fn traits(&self) -> Traits {
        match self.shape {
            Shape::Object => {
                Traits { has_bindings: matches!(self.routes.update, super::Update::Merge), ..Traits::PLAIN }
            }
            Shape::Singleton(Singleton::List { .. }) => Traits {
                is_part_of_parent: true,
                deletion: |title| format!("clear the configuration of {title}"),
                ..Traits::PLAIN
            },
            Shape::Singleton(Singleton::Switches) => Traits {
                is_part_of_parent: true,
                is_partly_managed: true,
                noun: "settings",
                this: "these settings",
                verbs: ["change", "change", "reset"],
                created: "set",
                deletion: |_| "reset these settings in Cloudflare".to_owned(),
                ..Traits::PLAIN
            },
            Shape::Settings(_) => Traits {
                is_part_of_parent: true,
                has_settings: true,
                noun: "settings",
                this: "these settings",
                ..Traits::PLAIN
            },
            Shape::Ruleset(_) => Traits {
                is_ordered: true,
                has_ref: true,
                uses_lists: true,
                has_dry_run: true,
                noun: "rule",
                deletion: |title| format!("delete the rule {title} from Cloudflare"),
                ..Traits::PLAIN
            },
            Shape::Upload(_) => Traits {
                has_opaque_content: true,
                has_bindings: true,
                detects_replacement: true,
                ..Traits::PLAIN
            },
            Shape::Token(_) => Traits {
                is_credential: true,
                noun: "token",
                verbs: ["create", "update", "revoke"],
                deletion: |title| format!("revoke the token {title}"),
                ..Traits::PLAIN
            },
        }
    }

    /// Returns the endpoints for an object's content, if a read of the object does not show it.
    #[must_use]
    pub const fn content_routes(&self) -> Option<UploadRoute> {
        if let Shape::Upload(routes) = self.shape { Some(routes) } else { None }
    }

    /// Returns the JSON pointer to a value that only one object of a parent may have, although it is no key.
    #[must_use]
    pub fn exclusive_value(&self) -> Option<&'static str> {
        self.shape.ruleset()?.exclusive
    }

    /// The phases in which a rule kind has its rules.
    pub fn phases(&self) -> impl Iterator<Item = &'static str> + use<> {
        self.shape.ruleset().into_iter().flat_map(|it| it.phases).map(|(_, phase)| *phase)
    }

    /// Whether this is a kind of rule that takes its hostnames from a list of the other kind.
    #[must_use]
    pub const fn applies(&self, list: &Self) -> bool {
        self.hosts.is_some() && self.traits().uses_lists && list.lists_hosts()
    }

    /// Whether an object is a list whose items act on hostnames.
    #[must_use]
    pub const fn lists_hosts(&self) -> bool {
        self.hosts.is_some() && self.list_name.is_some()
    }

    /// Whether the objects of both kinds are in one list, as the rules of a phase and the custom lists of an account are.
    #[must_use]
    pub fn shares_list_with(&self, other: &Self) -> bool {
        let rulesets = self.shape.ruleset().zip(other.shape.ruleset());
        rulesets.map_or(self.collection_name() == other.collection_name(), |(own, other)| {
            own.phases == other.phases
        })
    }

    /// Names the collection of the kind's objects. All kinds of list have one, which goes by the first of them.
    #[must_use]
    pub fn collection_name(&self) -> &'static str {
        let first = self.list_name.and_then(|_| crate::KINDS.iter().find(|it| it.list_name.is_some()));
        first.map_or(self.name, |it| it.name)
    }

    /// Whether an object in the kind's list is of this kind. An exception is known by its action. The first
    /// kind of list also stands for the types that have no kind.
    #[must_use]
    pub fn covers(&self, object: &serde_json::Value) -> bool {
        let mut sharing = crate::KINDS.iter().filter(|other| self.shares_list_with(other));
        if self.list_name.is_some() {
            let fitting = sharing.find(|it| (it.hooks.checks.incompatible)(object).is_none());
            return fitting.map_or(self.collection_name(), |it| it.name) == self.name;
        }
        let Some(own) = self.shape.ruleset() else { return !(self.hooks.adoption.ignores)(object) };
        let mut rulesets = sharing.filter_map(|kind| kind.shape.ruleset());
        own.exempts == rulesets.any(|it| it.exempts && it.action == object["action"].as_str())
    }
}

impl Shape {
    /// Returns the description of a rule kind.
    #[must_use]
    pub const fn ruleset(self) -> Option<Ruleset> {
        if let Self::Ruleset(ruleset) = self { Some(ruleset) } else { None }
    }
}

/// Describes a rule kind: each resource is one rule in its parent's entry point ruleset for a phase. In the kind's paths,
/// `{ruleset}` is the entry point's ID.
#[derive(Clone, Copy, Debug)]
pub struct Ruleset {
    /// The phases, as (value of `phase_field`, phase). Without `phase_field`, there is one, with an empty value.
    pub phases: &'static [(&'static str, &'static str)],
    /// The immutable spec field that selects the phase.
    pub phase_field: Option<&'static str>,
    /// The action of every rule, if the spec does not choose one.
    pub action: Option<&'static str>,
    /// Whether the entry point is deleted with its last rule, as when an empty one disables Cloudflare's default.
    pub deletes_emptied: bool,
    /// Whether the rules are exceptions to those of another kind in the phase, which they must precede.
    pub exempts: bool,
    /// In a phase whose last matching rule wins: the values with which a rule protects, as (JSON pointer in the rule, JSON).
    /// Such a rule follows the others of its priority.
    pub comes_last: &'static [(&'static str, &'static str)],
    /// JSON pointer to a value that only one rule of the entry point may have. A second rule reports
    /// [`super::Identity::conflict`].
    pub exclusive: Option<&'static str>,
}

/// A singleton document of a parent. One resource defines it: the current owner, or else the oldest. It is read and
/// written at [`super::Routes::item`], has the parent's ID, and always exists.
#[derive(Clone, Copy, Debug)]
pub enum Singleton {
    /// The resource defines one list, such as a tunnel's rules. The document is written with PUT.
    List {
        /// JSON pointer to the list. The rest of the document is preserved.
        entries: &'static str,
        /// The JSON list that is written when the resource is deleted. A list with no more entries than this one is
        /// considered empty and can be overwritten without adoption.
        empty: &'static str,
    },
    /// Every field is a list of `{id, enabled}`, and only the listed IDs are managed. The document is written with
    /// PATCH, and a DELETE turns everything off.
    Switches,
}

/// Describes an object whose content is not compared, such as a Worker. One multipart PUT to [`super::Routes::item`]
/// creates or replaces it. It is in sync if neither the content nor its modification time has changed since then.
#[derive(Clone, Copy, Debug)]
pub struct UploadRoute {
    /// Path template of the GET request for the settings, which an upload may have to preserve.
    pub settings: &'static str,
    /// Path template of the GET request for the files. Only `kflare export` reads them.
    pub content: &'static str,
    /// Path template of the DELETE request for a secret. Its placeholders are the parent, the ID and the secret's name.
    pub secret: &'static str,
    /// Path template of the GET request for the versions, whose `items` start with the newest.
    pub versions: &'static str,
    /// Path template of the GET request for one version. Its placeholders are the parent, the ID and the version's ID.
    pub version: &'static str,
    /// Path template of the GET request for the files and package dependencies of one version, as JSON.
    pub build: &'static str,
    /// The error code with which `settings` answers for an object that has never been uploaded.
    pub no_version: i64,
    /// JSON pointer to the modification time in Cloudflare's object. A status field must copy it.
    pub modified: &'static str,
    /// Builds and compares uploads.
    pub hooks: &'static UploadHooks,
}
