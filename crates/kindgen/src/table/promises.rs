//! The format of the `[promises]` section of a kind table.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::Value;

/// What the generated checks cannot derive from the rest of the table. Patches are JSON, because TOML has no null.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Promises {
    /// The sample to start from, if it is not the last.
    pub sample: Option<String>,
    /// The kinds whose samples the resource uses without a reference.
    pub needs: Vec<String>,
    /// YAML of further objects that the values in `fields` refer to.
    pub requires: Option<String>,
    /// Scenario commands to run before the resource is applied.
    pub setup: Vec<String>,
    /// Scenario commands that give the sample's object something that no manifest brings back.
    pub fill: Option<Vec<String>>,
    /// A command that creates the object beforehand when another kind needs the sample, which then adopts it.
    pub existing: Option<String>,
    /// A patch with the optional fields that other resources depend on.
    pub shared: Option<String>,
    /// Another value for the first field of the key, if an `x` before the sample's is not valid.
    pub other_key: Option<String>,
    /// The fields without an `unset` key whose value stays in Cloudflare when they are removed.
    pub kept: Vec<String>,
    /// The fields without which an object that has them is not adopted.
    pub blocks_adoption: Vec<String>,
    /// Patches for the sample that make it need further permissions, by name.
    pub permissions: BTreeMap<String, String>,
    /// The optional fields whose checks need more than a derived value. A nested one has its path, such as `config.scopes`.
    pub fields: BTreeMap<String, FieldCase>,
    /// For a kind with the key `after`.
    pub awaits: Option<Awaits>,
    /// For a kind with the hook `exposure.opens`.
    pub protects: Option<Protects>,
    /// The reason for each exemption, by `PROMISE` or `PROMISE SUBJECT`. Commas join several promises.
    pub exempt: BTreeMap<String, String>,
}

/// How to set one optional field.
#[derive(Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct FieldCase {
    /// A value that has an effect.
    pub value: Option<Value>,
    /// A patch that makes the sample fit the field.
    pub base: Option<String>,
    /// Scenario commands to run before the field is set.
    pub setup: Vec<String>,
    /// A patch that applies only while the field is set, such as the removal of a field that excludes it.
    pub with: Option<String>,
}

/// A resource that is not Ready, and for which the sample's first write must wait.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Awaits {
    /// Its kind.
    pub kind: String,
    /// A patch for that kind's sample, which is applied without what it refers to.
    pub patch: String,
    /// Scenario commands that make the writes which need not wait.
    #[serde(default)]
    pub setup: Vec<String>,
}

/// Something that the sample protects.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Protects {
    /// The scenario command that creates it.
    pub create: String,
    /// The command that deletes it.
    pub delete: String,
    /// The edits that would remove the protection, by name.
    pub edits: BTreeMap<String, OpeningEdit>,
}

/// An edit that would remove a protection.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OpeningEdit {
    /// A patch for the sample.
    pub patch: String,
    /// The expectation that the protection is still in Cloudflare.
    pub still: String,
}
