//! The format of `[routes.settings]`.

use serde::Deserialize;

/// Settings of the parent. If `routes.item` has an `{id}`, each field is at the ID that its `wire` names.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SettingsRoutes {
    /// JSON pointer to the value in the requests and responses of `routes.item`.
    #[serde(default)]
    pub at: String,
    /// Whether `routes.item` spells booleans as `on` and `off`.
    #[serde(default)]
    pub on_off: bool,
    /// Pairs of fields, of which the first is written after the second.
    #[serde(default)]
    pub after: Vec<(String, String)>,
    /// The boolean fields that a POST turns on and a DELETE turns off, each with its path.
    #[serde(default)]
    pub toggles: Vec<(String, String)>,
    /// The fields that are not at `routes.item`.
    #[serde(default)]
    pub endpoints: Vec<Endpoint>,
}

/// The endpoint of one field.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Endpoint {
    /// The spec field.
    pub field: String,
    /// Path template.
    pub path: String,
    /// JSON pointer to the value in requests and responses.
    #[serde(default)]
    pub at: String,
    /// Whether it spells a boolean as `on` and `off`.
    #[serde(default)]
    pub on_off: bool,
    /// Whether it is read only for a spec that names the field.
    #[serde(default)]
    pub only_if_named: bool,
    /// If given, the write is a PUT without these members.
    #[serde(default)]
    pub read_only: Vec<String>,
    /// The error code of a read while the setting does not exist. The empty string then removes it with a DELETE.
    pub absent_code: Option<i64>,
    /// The name of one of the table's permissions.
    pub permission: String,
}
