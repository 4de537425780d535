//! Resolves a table's `include` key: merges the table with fragments that several tables share.

use toml::Value;

use crate::project::parse;
use crate::table::Table;
use crate::{Source, TableError};

/// The folder of the fragments.
pub(crate) const HOME: &str = "kinds/shared/";

/// Parses a table, merged with the fragments that it includes.
pub(crate) fn table(source: &Source, sources: &[Source]) -> Result<Table, TableError> {
    let mut own: toml::Table = parse(source)?;
    // Parsing the text again gives errors their line numbers.
    let Some(names) = own.remove("include") else { return parse(source) };
    let wrong =
        |place: String, problem: String| TableError::BadValue { file: source.path.clone(), place, problem };
    let without = own.remove("without");
    let mut fragments = Vec::new();
    for name in names.as_array().map_or(std::slice::from_ref(&names), Vec::as_slice) {
        let path = format!("kinds/{}", name.as_str().unwrap_or_default());
        let fragment =
            sources.iter().find(|other| other.path == path && path.starts_with(HOME)).ok_or_else(|| {
                wrong(
                    "include".to_owned(),
                    format!(
                        "there is no fragment {path}; name a file in {HOME}, such as \"shared/rule.toml\""
                    ),
                )
            })?;
        let mut shared = parse(fragment)?;
        for part in without.iter().filter_map(Value::as_array).flatten().filter_map(Value::as_str) {
            remove(&mut shared, part).ok_or_else(|| {
                wrong("without".to_owned(), format!("{path} has no {part}; correct or remove it"))
            })?;
        }
        merge(&mut own, shared)
            .map_err(|key| wrong(format!("with {path}"), format!("both files set `{key}`; remove one")))?;
        fragments.push(fragment);
    }
    let place = format!("with {}", Vec::from_iter(fragments.iter().map(|it| it.path.as_str())).join(", "));
    let mut table: Table = own
        .try_into()
        .map_err(|error: toml::de::Error| wrong(place, error.to_string().trim().replace('\n', " ")))?;
    table.spec.sort_by_key(|field| !table.references.iter().any(|it| it.parent && it.field == field.name));
    Ok(table)
}

/// Removes the key at a dotted path, in which the entries of lists go by their `name`.
fn remove(table: &mut toml::Table, path: &str) -> Option<Value> {
    let mut parts = path.splitn(3, '.');
    let (key, Some(name)) = (parts.next()?, parts.next()) else { return table.remove(path) };
    let entries = table.get_mut(key)?.as_array_mut()?;
    let at = entries.iter().position(|it| it.get("name").and_then(Value::as_str) == Some(name))?;
    match parts.next() {
        Some(rest) => remove(entries[at].as_table_mut()?, rest),
        None => Some(entries.remove(at)),
    }
}

/// Adds the fragment's keys to the table's. Fails with the name of a plain value that both set.
fn merge(own: &mut toml::Table, fragment: toml::Table) -> Result<(), String> {
    for (key, shared) in fragment {
        match (own.get_mut(&key), shared) {
            (None, shared) => _ = own.insert(key, shared),
            (Some(Value::Table(own)), Value::Table(shared)) => merge(own, shared)?,
            // The shared fields include the parent reference, with which a spec starts.
            (Some(Value::Array(own)), Value::Array(shared)) if key == "spec" => _ = own.splice(..0, shared),
            (Some(Value::Array(own)), Value::Array(shared)) => own.extend(shared),
            (Some(_), _) => return Err(key),
        }
    }
    Ok(())
}
