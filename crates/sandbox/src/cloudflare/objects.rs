//! A generic view of every object in the simulated Cloudflare API, and edits that stand for a person in the dashboard.
//!
//! The edits need no token and are not in the request log. They are validated and normalised like API requests.

use serde_json::Value;

use super::Cloudflare;
use super::call::Actor;
use super::products::{self, Context, Product};
use super::state::World;

/// The products that have their own methods for edits, and the noun of the scenario steps that call them.
const READ_ONLY: [(&str, &str); 4] =
    [("zone", "zone"), ("record", "record"), ("tunnel", "tunnel"), ("tunnel-configuration", "tunnel")];

/// The name of every product, in the order of [`Cloudflare::objects`].
pub const PRODUCTS: [&str; READ_ONLY.len() + products::ALL.len()] = {
    let mut names = [""; READ_ONLY.len() + products::ALL.len()];
    let mut at = 0;
    while at < names.len() {
        names[at] =
            if at < READ_ONLY.len() { READ_ONLY[at].0 } else { products::ALL[at - READ_ONLY.len()].name };
        at += 1;
    }
    names
};

/// The phase whose entry point and rules belong to an account, although their products are those of zones.
pub const ACCOUNT_PHASE: &str = "http_request_redirect";

/// The member that holds the key of a product's objects.
#[must_use]
pub fn key_field(product: &str) -> &'static str {
    products::find(product).map_or("name", |product| product.key)
}

/// Whether [`Cloudflare::put_object`] takes the ID of a zone for this product, instead of an account's.
/// A `logpush-job` takes either.
#[must_use]
pub fn is_zone_scoped(product: &str) -> bool {
    products::find(product).is_some_and(|product| product.is_zone_scoped)
}

/// Each product that declares examples, with a valid create and update for the zone `example.com` or its account.
pub fn examples() -> impl Iterator<Item = (&'static str, Value, Value)> {
    let json = |text| serde_json::from_str(text).unwrap_or_default();
    products::collections().map(move |it| (it.name, json(it.example), json(it.edit)))
}

/// One live object of any product.
#[derive(Clone, Debug, PartialEq, serde::Serialize)]
pub struct CloudObject {
    /// One of [`PRODUCTS`].
    pub product: &'static str,
    /// The ID of its zone if it belongs to one, otherwise the ID of its account.
    pub scope: String,
    /// The identifier in API paths.
    pub id: String,
    /// What a person calls it: its name, title or pattern. For a record, `TYPE name`.
    pub key: String,
    /// What the API's read returns, plus state that the API keeps elsewhere, including a Worker's secret values.
    pub json: Value,
}

impl Cloudflare {
    /// Every live object, sorted by product, key, scope and ID.
    #[must_use]
    pub fn objects(&self) -> Vec<CloudObject> {
        PRODUCTS.iter().flat_map(|product| self.objects_of(product)).collect()
    }

    /// The live objects of one product, sorted by key, scope and ID. An unknown product has none.
    #[must_use]
    pub fn objects_of(&self, product: &str) -> Vec<CloudObject> {
        let mut objects = match product {
            "zone" => self.zones().into_iter().map(|zone| named("zone", "/account/id", zone)).collect(),
            "record" => self.record_objects(),
            "tunnel" => self.tunnel_objects().collect(),
            "tunnel-configuration" => self.configuration_objects(),
            _ => products::find(product).map(|found| (found.objects)(&self.world())).unwrap_or_default(),
        };
        objects.sort_by(|a, b| (&a.key, &a.scope, &a.id).cmp(&(&b.key, &b.scope, &b.id)));
        objects
    }

    /// The settings of each zone that has only defaults for this product, which [`Cloudflare::objects_of`] omits.
    #[must_use]
    pub fn settings_at_default(&self, product: &str) -> Vec<CloudObject> {
        products::at_default(&self.world(), product)
    }

    /// Creates an object from JSON in the shape of [`CloudObject::json`], and returns its ID.
    pub fn put_object(&self, product: &str, scope: &str, json: &Value) -> Result<String, String> {
        let product = editable(product)?;
        let mut world = self.world();
        let is_of_account = json["phase"] == ACCOUNT_PHASE
            || product.name == products::logpush::PRODUCT.name && world.accounts.contains_key(scope);
        let (noun, exists) = match product.is_zone_scoped && !is_of_account {
            true => ("zone", world.zones.contains_key(scope)),
            false => ("account", world.accounts.contains_key(scope)),
        };
        if !exists {
            return Err(format!("there is no {noun} with the ID {scope:?}"));
        }
        let context = Context { now: self.shared.clock.now(), actor: &Actor::out_of_band(), scope };
        (product.put)(&mut world, &context, json).map_err(|errors| errors.to_string())
    }

    /// Applies a JSON merge patch to an object. `name` is its key or ID, after `SCOPE/` if several scopes have one.
    pub fn set_object(&self, product: &str, name: &str, patch: &Value) -> Result<(), String> {
        let product = editable(product)?;
        let mut world = self.world();
        let mut object = only(&world, product, name)?;
        if !patch.is_object() {
            return Err("the patch must be a JSON object".to_owned());
        }
        json_patch::merge(&mut object.json, patch);
        let context =
            Context { now: self.shared.clock.now(), actor: &Actor::out_of_band(), scope: &object.scope };
        (product.set)(&mut world, &context, &object).map_err(|errors| errors.to_string())
    }

    /// Deletes an object, unless the API would refuse to. `name` is as in [`Cloudflare::set_object`].
    pub fn delete_object(&self, product: &str, name: &str) -> Result<(), String> {
        let product = editable(product)?;
        let mut world = self.world();
        let object = only(&world, product, name)?;
        let context =
            Context { now: self.shared.clock.now(), actor: &Actor::out_of_band(), scope: &object.scope };
        (product.delete)(&mut world, &context, &object).map_err(|errors| errors.to_string())
    }

    fn record_objects(&self) -> Vec<CloudObject> {
        let world = self.world();
        let records = world.zones.values().flat_map(|zone| {
            zone.records.sorted_values().into_iter().map(|json| CloudObject {
                product: "record",
                scope: zone.id.clone(),
                id: text(&json, "/id"),
                key: format!("{} {}", text(&json, "/type"), text(&json, "/name")),
                json,
            })
        });
        records.collect()
    }

    fn tunnel_objects(&self) -> impl Iterator<Item = CloudObject> {
        let live = self.tunnels().into_iter().filter(|tunnel| tunnel["deleted_at"].is_null());
        live.map(|tunnel| named("tunnel", "/account_tag", tunnel))
    }

    /// A configuration has the scope, ID and key of its tunnel.
    fn configuration_objects(&self) -> Vec<CloudObject> {
        let configured = self.tunnel_objects().filter_map(|tunnel| {
            let json = self.tunnel_configuration(&tunnel.id)?;
            Some(CloudObject { product: "tunnel-configuration", json, ..tunnel })
        });
        configured.collect()
    }
}

fn named(product: &'static str, scope: &str, json: Value) -> CloudObject {
    CloudObject {
        product,
        scope: text(&json, scope),
        id: text(&json, "/id"),
        key: text(&json, "/name"),
        json,
    }
}

fn text(json: &Value, pointer: &str) -> String {
    json.pointer(pointer).and_then(Value::as_str).unwrap_or_default().to_owned()
}

fn editable(name: &str) -> Result<&'static Product, String> {
    if let Some((_, noun)) = READ_ONLY.iter().find(|(product, _)| *product == name) {
        return Err(format!(
            "a {name} cannot be edited as a generic object; use `cf create {noun}`, `cf set {noun}` or \
             `cf delete {noun}`"
        ));
    }
    products::find(name).ok_or_else(|| format!("unknown product {name:?}; products: {}", PRODUCTS.join(", ")))
}

/// The one object with this key or ID. Keys win, because a bucket's ID is the same in every jurisdiction.
fn only(world: &World, product: &Product, name: &str) -> Result<CloudObject, String> {
    let is_named = |object: &CloudObject, word: &str| {
        let unscoped = name.strip_prefix(&object.scope).and_then(|rest| rest.strip_prefix('/'));
        unscoped.unwrap_or(name) == word
    };
    let all = (product.objects)(world).into_iter().chain(products::at_default(world, product.name));
    let (mut found, mut others): (Vec<_>, Vec<_>) = all.partition(|object| is_named(object, &object.key));
    if found.is_empty() {
        others.retain(|object| is_named(object, &object.id));
        found = others;
    }
    match (found.pop(), found.is_empty()) {
        (Some(object), true) => Ok(object),
        (Some(_), false) => {
            Err(format!("more than one {} is called {name:?}; write SCOPE/KEY", product.name))
        }
        (None, _) => Err(format!("there is no {} {name:?}", product.name)),
    }
}
