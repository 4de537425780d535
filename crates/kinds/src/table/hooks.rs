//! [`Hooks`]: the functions through which a kind adds logic that its table cannot express.

use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

use jiff::Timestamp;
use serde_json::{Map, Value};

use crate::export::{Export, Exported};
use crate::upload::{self, Existing, Inputs, Upload};
use crate::{Reason, Resource};

/// A spec validation error that the CRD's own validation cannot detect.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpecError {
    /// Dotted path of the field below `spec`.
    pub field: String,
    /// The problem and how to fix it.
    pub problem: String,
}

impl fmt::Display for SpecError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "spec.{}: {}", self.field, self.problem)
    }
}

/// The resources that a spec references, keyed by the path of the reference, such as `zoneRef` or
/// `bindings[2].kvNamespaceRef`.
pub type Parents<'a> = BTreeMap<&'a str, &'a Resource>;

/// The write of one field that kflare is about to send.
#[derive(Clone, Copy, Debug)]
pub struct FieldUpdate<'u> {
    /// The resource that asks for it.
    pub resource: &'u Resource,
    /// The object in Cloudflare.
    pub wire: &'u Value,
    /// The spec field.
    pub field: &'u str,
    /// Its normalized value in Cloudflare. A list with its own endpoint has only the entries that differ.
    pub from: &'u Value,
    /// The wanted value, in the same form.
    pub to: &'u Value,
    /// Whether the object was adopted, and has not matched the spec yet.
    pub is_adoption: bool,
    /// Whether the spec asks for something new of an object that may be in use. That is false for the first writes to a new
    /// object, and for the correction of drift.
    pub is_edit: bool,
    /// The current time.
    pub now: Timestamp,
}

/// What a resource makes reachable for enrolled devices.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reach {
    /// The name of the virtual network. `None` for the default.
    pub virtual_network: Option<String>,
    /// A network or a hostname. `None` for a virtual network itself.
    pub address: Option<String>,
}

/// Lists the objects of a kind in Cloudflare, below the parent with this ID or else below the account. For the Workers, a
/// "parent" is one of them, and the list has its switches for `workers.dev`.
///
/// The last argument has the names or IDs that the caller looks for. If there are any, the list may leave out the objects, and the
/// rules of a tunnel, that have none of them and no wildcard. Each of many deletions then need not parse every object.
pub type Lister<'l> = dyn FnMut(&str, Option<&str>, &[&str]) -> Vec<Value> + 'l;

/// What a deletion or an update would leave open to anyone.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Opened {
    /// The message that names it, if there is anything.
    pub problem: Option<String>,
    /// Whether the message names only DNS records.
    pub is_only_records: bool,
    /// The hosts that could not be checked, because the token sees no zone for them.
    pub unseen_hosts: Vec<String>,
    /// The hosts that lose their login.
    pub hosts: Vec<String>,
}

/// An update of one field, as its name and its normalized values before and after. `None` stands for a create.
pub type Change<'c> = Option<(&'c str, &'c Value, &'c Value)>;

/// Kind-specific logic that a kind table cannot express. All hooks are pure functions.
#[derive(Clone, Copy, Debug)]
#[expect(missing_docs, reason = "each group is described by its type")]
pub struct Hooks {
    pub conversion: Conversion,
    pub checks: Checks,
    pub adoption: Adoption,
    pub deletion: Deletion,
    pub exposure: Exposure,
    pub tenancy: Tenancy,
    pub messages: Messages,
}

impl Hooks {
    /// Hooks that do nothing. A kind overrides at least `body`, `canonical` and the two keys.
    pub const NONE: Self = Self {
        conversion: Conversion::NONE,
        checks: Checks::NONE,
        adoption: Adoption::NONE,
        deletion: Deletion::NONE,
        exposure: Exposure::NONE,
        tenancy: Tenancy::NONE,
        messages: Messages::NONE,
    };
}

/// Defines each group of hooks, and its constant `NONE` from the defaults after `=`.
macro_rules! groups {
    ($($(#[$doc:meta])* struct $name:ident { $($(#[$about:meta])* $hook:ident: $type:ty = $default:expr,)* })*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, Debug)]
        pub struct $name { $($(#[$about])* pub $hook: $type,)* }

        impl $name {
            pub(crate) const NONE: Self = Self { $($hook: $default,)* };
        }
    )*};
}

groups! {
    /// Converts between a spec and Cloudflare's object, and compares the two.
    struct Conversion {
        /// Builds the body of a create request from a spec, with every field that the spec sets. The result is not
        /// normalized.
        body: fn(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> = |_, _| Ok(Value::Null),
        /// Normalizes a Cloudflare object or a request body, so that two values are equal exactly when Cloudflare treats
        /// them as the same. Idempotent. The result contains at least all of [`super::Kind::fields`].
        canonical: fn(wire: &Value, parents: &Parents<'_>) -> Value = |_, _| Value::Null,
        /// Returns the natural key of a normalized object. Two objects with equal keys are the same object to a user.
        /// [`super::Routes::lookup`] uses some of the values to find candidates.
        key: fn(canonical: &Value) -> BTreeMap<&'static str, String> = |_| BTreeMap::new(),
        /// Returns the key without the parts that adoption may change, such as a DNS record's content.
        loose_key: fn(canonical: &Value) -> BTreeMap<&'static str, String> = |_| BTreeMap::new(),
        /// Normalizes an object and a request body, in that order, if the meaning of the body depends on the object.
        compared: fn(wire: &Value, body: &Value) -> Option<[Value; 2]> = |_, _| None,
        /// Adds to the body of an update what the existing object has and no spec can express.
        preserve: fn(body: &mut Value, wire: &Value) = |_, _| (),
        /// For [`super::Update::Merge`]: returns JSON pointers to the entries of a body that are removed when the spec drops them.
        named_entries: fn(body: &Value) -> Vec<String> = |_| Vec::new(),
        /// Names a part of a field that the spec manages, for `status.appliedFields`.
        applied: fn(spec: &Value) -> Option<&'static str> = |_| None,
        /// Returns the entries of the object `id` in one item of a separate list that has pages.
        entries: fn(item: Value, id: &str) -> Vec<Value> = |item, _| vec![item],
        /// Whether Cloudflare has accepted the wanted value of a field, but applies it later.
        is_pending: fn(field: &str, wanted: &Value, wire: &Value) -> bool = |_, _, _| false,
        /// Writes the status fields that others rely on even while the resource is not Ready. `wire` is null if the object is
        /// gone, and `parent` is null unless [`super::Kind::parent_read`] succeeded.
        record: fn(status: &mut Value, wire: &Value, parent: &Value) = |_, _, _| (),
        /// The inverse of `body`: builds the spec of an existing object, without the reference to its parent. Returns `None`
        /// if there is nothing to manage, and an error if no spec can describe the object.
        export: fn(wire: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> = crate::hooks::derived::export,
    }

    /// Refuses a spec or an object. These judge an existing object:
    ///
    /// | Hook | Runs | If it returns a message |
    /// | --- | --- | --- |
    /// | `incompatible` | On each object with the right key or ID that is read | It is not adopted, updated, deleted or exported |
    /// | `unusable` | On the object that a resource has | The resource is not Ready. The object is not exported |
    /// | `unsafe_to_adopt` | Once, before an adoption | The object is not adopted |
    /// | `blocks` | Before each field is updated | The object is not updated |
    ///
    /// For settings, only the first and `unsafe_to_turn_on` run, and only before a write.
    struct Checks {
        /// Returns a validation error if Cloudflare or cloudflared would reject the object, so that no API call is made.
        refused: fn(canonical: &Value, parents: &Parents<'_>) -> Option<SpecError> = |_, _| None,
        /// Returns a validation error if a create needs something that an existing object can do without.
        uncreatable: fn(body: &Value) -> Option<SpecError> = |_| None,
        /// Describes a prerequisite that Cloudflare may require for this object. If there is one, a rejected create is
        /// retried instead of being treated as terminal.
        awaits: fn(canonical: &Value) -> Option<&'static str> = |_| None,
        /// Returns a message if Cloudflare answered with only a part of the object. That counts as a failed read.
        incomplete: fn(wire: &Value) -> Option<&'static str> = |_| None,
        /// Returns a message if a Cloudflare object has the right key but is of another type, so that it cannot be adopted.
        incompatible: fn(wire: &Value) -> Option<String> = |_| None,
        /// Returns a message if a Cloudflare object has the right key but cannot be used, such as a zone that has moved.
        unusable: fn(wire: &Value) -> Option<String> = |_| None,
        /// Returns a message if the spec's defaults would harm this existing object, so that it must not be adopted.
        unsafe_to_adopt: fn(spec: &Value, wire: &Value) -> Option<String> = |_, _| None,
        /// Whether the response to [`super::Kind::second_read`] shows that an `unusable` object can be used after all.
        is_usable: fn(response: &Value) -> bool = |_| false,
        /// Returns a message if a write would destroy data or widen access without the spec saying so.
        blocks: fn(update: &FieldUpdate<'_>) -> Option<String> = |_| None,
        /// Says why an object that matches its spec has stopped working. The resource is not Ready, and is polled.
        failing: fn(spec: &Value, wire: &Value) -> Option<(Reason, String)> = |_, _| None,
        /// Whether the secret of a credential has leaked, so that a rotation must end it at once.
        has_leaked: fn(wire: &Value) -> bool = |_| false,
        /// For settings: returns a message if a toggle would overwrite one of the objects of [`super::Kind::parent_read`].
        unsafe_to_turn_on: fn(objects: &Value) -> Option<String> = |_| None,
    }

    /// Decides about objects that kflare did not create.
    struct Adoption {
        /// Whether Cloudflare rejects a duplicate with the same key. If so, no lookup is needed before a create.
        rejects_duplicates: fn(canonical: &Value) -> bool = |_| true,
        /// Whether adoption may overwrite an object that has the same loose key but another key.
        may_overwrite: fn(canonical: &Value, wire: &Value) -> bool = |_, _| true,
        /// Whether the object shows that another tool has written it, so that it is not the result of a create that got no answer.
        is_from_other_tool: fn(wire: &Value) -> bool = |_| false,
        /// Summarizes an existing object that kflare did not create, to help the user decide whether to adopt it.
        described: fn(wire: &Value) -> Option<String> = |_| None,
        /// Whether an item of the kind's list only reflects a setting of its parent. It is not exported, and is no loss.
        ignores: fn(wire: &Value) -> bool = |_| false,
        /// Returns a warning, by ID, for each object that another tool has marked as its own. `list` has the JSON of all objects.
        rivals: fn(list: &[&str], parents: &Parents<'_>) -> BTreeMap<String, String> = |_, _| BTreeMap::new(),
    }

    /// Finds what a deletion would destroy or break.
    struct Deletion {
        /// The kind whose objects, in any zone of the account, hold up a deletion while they [use](Self::binds) this one.
        /// That costs a read for each zone, so it may depend on the object.
        used_in_zones_by: fn(wire: &Value) -> Option<&'static str> = |_| None,
        /// Whether this object lacks what [`super::Kind::loses`] names, so that `--protect-data` need not wait.
        has_nothing_to_lose: fn(wire: &Value) -> bool = |_| false,
        /// Returns the ID of another object that created this one, and whose deletion removes it.
        made_by: fn(wire: &Value) -> Option<&str> = |_| None,
        /// The kind of a zone's settings that manages this listed object, such as a catch-all among email rules.
        setting_of: fn(wire: &Value) -> Option<&'static str> = |_| None,
        /// Returns the objects that are not children of this one but are deleted with it, each with the name of its kind.
        attached: fn(wire: &Value) -> Vec<(&'static str, Value)> = |_| Vec::new(),
        /// Returns the parts of an object, or of an upload's settings, that a deletion destroys although the resource did
        /// not set them. Each has a word for its type, and its name.
        unmanaged: fn(resource: &Resource, wire: &Value) -> Vec<(&'static str, String)> = |_, _| Vec::new(),
        /// Whether an object, or an upload's settings, use the object `id` of a resource of `kind`.
        binds: fn(settings: &Value, kind: &str, resource: &Resource, id: &str) -> bool = |_, _, _, _| false,
    }

    /// Keeps a write or a deletion from letting in visitors, or dropping mail, by accident.
    struct Exposure {
        /// Returns a message if the change from `live`, which is null for a create, to `wanted` must wait for `other`. That is
        /// a resource of the kind in [`super::Kind::after`] which is not in sync. Both objects are normalized.
        waits: fn(wanted: &Value, live: &Value, other: &Resource) -> Option<String> = |_, _, _| None,
        /// Whether Cloudflare admits more people with the value that it `stored` than with the `wanted` one.
        widens: fn(field: &str, stored: &Value, wanted: &Value, spec: &Value) -> bool = |_, stored, _, _| *stored == true,
        /// Returns the hosts, or private networks, whose requests need the resource's object. `zone` may be empty.
        serves: fn(resource: &Resource, zone: &Resource) -> Vec<String> = |_, _| Vec::new(),
        /// Returns what would be left open to anyone by the deletion of a resource's object or, if the resource is not being
        /// deleted, by its update. It may list zones and their records.
        opens: Option<fn(resource: &Resource, list: &mut Lister<'_>) -> Opened> = None,
        /// For a kind whose update can open something: returns the spec, extended to keep what the object protects now, except
        /// what one of the `successors` is to protect.
        keeps_closed: Option<fn(resource: &Resource, successors: &[&Resource]) -> Value> = None,
        /// Whether a write for a spec may have to wait for the kind in [`super::Kind::after`].
        may_wait: fn(spec: &Value) -> bool = |_| true,
        /// Says what is still public if the object outlives its resource.
        stays_public: fn(spec: &Value) -> Option<String> = |_| None,
    }

    /// Names the hostnames and bindings that a namespace must be allowed to use.
    struct Tenancy {
        /// For a kind with [`super::Reference::grants`]: returns the normalized hostname of a spec or a Cloudflare object.
        host: fn(object: &Value, parent: &Resource) -> Option<String> = |_, _| None,
        /// For a kind with [`super::Kind::hosts`]: returns the normalized hostnames of a spec or a Cloudflare object. They may
        /// contain `*` anywhere.
        hosts: fn(object: &Value) -> Vec<String> = |_| Vec::new(),
        /// For a DNS record: returns its full name, and whether its type gives that name an address, as a route's record does.
        dns_name: fn(record: &Value) -> Option<(&str, bool)> = |_| None,
        /// For a rule kind with [`super::Kind::hosts`]: returns the name of the list that has the hostnames of a spec or a rule.
        applied_list: fn(object: &Value) -> Option<&str> = |_| None,
        /// Whether Cloudflare rejects two normalized objects with the same [`Self::host`] under this parent.
        excludes: fn(one: &Value, other: &Value, parent: &Resource) -> bool = |_, _, _| false,
        /// For a part of a private network: returns what a spec makes reachable, which [`super::Kind::restricted_to`] grants.
        reach: Option<fn(spec: &Value, parents: &Parents<'_>) -> Reach> = None,
        /// Returns the private address to which Cloudflare would send public requests for a normalized object.
        private_origin: fn(canonical: &Value) -> Option<&str> = |_| None,
        /// Whether a spec asks kflare to run cloudflared, which a restricted account must grant.
        asks_for_cloudflared: fn(spec: &Value) -> bool = |_| false,
        /// Whether a spec or an object has public access turned off. That change does not wait for its references.
        withdraws: fn(spec: &Value) -> bool = |_| false,
        /// Returns the name and type of each binding that a restricted account must allow before this upload replaces the settings.
        privileged: for<'s> fn(spec: &'s Value, upload: &Upload, settings: &Value) -> Vec<[&'s str; 2]>
            = |_, _, _| Vec::new(),
    }

    /// Tells people about an object, and says when to look at it again.
    struct Messages {
        /// Names a normalized object for people, if the values of its key do not.
        title: fn(canonical: &Value) -> Option<String> = |_| None,
        /// Returns a warning about a spec that is valid and is still applied. The warning names the field. `wire` is null in a plan.
        remark: fn(spec: &Value, wire: &Value, parents: &Parents<'_>) -> Option<String> = |_, _, _| None,
        /// Returns a note for `kflare plan` about a spec that Cloudflare accepts only in some accounts, so that it is still sent.
        likely_refused: fn(spec: &Value) -> Option<&'static str> = |_| None,
        /// Says what a person must do before an object that is in sync works. The resource is Ready with this warning, and
        /// is polled. `document` is null unless [`super::Kind::parent_read`] succeeded.
        waits_for: fn(wire: &Value, document: &Value, parents: &Parents<'_>) -> Option<String> = |_, _, _| None,
        /// Says which step must follow a write of a field, or without one a create, before visitors notice it.
        follow_up: fn(field: Option<&str>, wire: &Value) -> Option<&'static str> = |_, _| None,
        /// Returns the longest requeue delay for an object that is in sync but still in a transitional state in Cloudflare.
        /// The first checks come sooner.
        recheck: fn(wire: &Value) -> Option<Duration> = |_| None,
        /// Describes the stored data that Cloudflare will delete over time once a field changes `from` one value `to` another.
        expires: fn(field: &str, from: &Value, to: &Value) -> Vec<String> = |_, _, _| Vec::new(),
        /// Says what Cloudflare charges for, if a write starts a bill or raises one.
        bills: fn(spec: &Value, change: Change<'_>) -> Option<String> = |_, _| None,
        /// Returns a warning if creating or updating the object with these fields makes data public.
        publishes: fn(spec: &Value, written: &Value) -> Option<String> = |_, _| None,
    }

    /// Builds and compares the uploads of a kind with [`super::Shape::Upload`].
    struct UploadHooks {
        /// Builds the upload that creates the object.
        upload: fn(spec: &Value, parents: &Parents<'_>, inputs: &Inputs) -> Result<Upload, SpecError>
            = |_, _, _| Ok(Upload::default()),
        /// Adds what must be preserved of an existing object to the upload, and
        /// returns what the upload changes. The result is never empty and contains no secret. Fails if something would be lost.
        replace: fn(upload: &mut Upload, existing: &Existing<'_>) -> Result<Vec<upload::Change>, String> = |_, _| Ok(Vec::new()),
        /// Returns the most complete hash in a receipt that is the same in every cluster.
        portable_hash: fn(receipt: &Map<String, Value>) -> Option<&str> = |_| None,
        /// Whether `replace` needs the object's latest version.
        needs_version: fn(wire: &Value, settings: &Value) -> bool = |_, _| false,
        /// Returns the secrets that an earlier upload set and this one omits. If
        /// `settings` are given, only those that the object still has.
        leftovers: fn(upload: &Upload, resource: &Resource, settings: Option<&Value>) -> Vec<String> = |_, _, _| Vec::new(),
        /// Returns the data that an update with this body destroys. Each has a word for its type, and its name.
        destroys: fn(body: &Value) -> Vec<(&'static str, String)> = |_| Vec::new(),
        /// Returns the IDs of the other objects of the kind whose data the spec would bind or move into this object.
        takes_from: for<'s> fn(spec: &'s Value, wire: &Value) -> Vec<&'s str> = |_, _| Vec::new(),
    }
}

/// Builds a validation error for a spec field.
pub(crate) fn invalid(field: &str, problem: impl Into<String>) -> SpecError {
    SpecError { field: field.to_owned(), problem: problem.into() }
}
