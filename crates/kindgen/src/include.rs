//! Resolves a table's `include` key: merges the table with fragments that several tables share.

use toml::Value;

use crate::project::parse;
use crate::table::Table;
use crate::{Source, TableError};

/// The folder of the fragments.
pub(crate) const HOME: &str = "kinds/shared/";

/// Parses a table, and returns it with the fragments that it includes.
pub(crate) fn table<'s>(
    source: &Source,
    sources: &'s [Source],
) -> Result<(Table, Vec<&'s Source>), TableError> {
    let mut own: toml::Table = parse(source)?;
    // Parsing the text again gives errors their line numbers.
    let Some(names) = own.remove("include") else { return Ok((parse(source)?, Vec::new())) };
    let wrong =
        |place: String, problem: String| TableError::BadValue { file: source.path.clone(), place, problem };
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
        merge(&mut own, parse(fragment)?)
            .map_err(|key| wrong(format!("with {path}"), format!("both files set `{key}`; remove one")))?;
        fragments.push(fragment);
    }
    let place = format!("with {}", Vec::from_iter(fragments.iter().map(|it| it.path.as_str())).join(", "));
    let table = own
        .try_into()
        .map_err(|error: toml::de::Error| wrong(place, error.to_string().trim().replace('\n', " ")))?;
    Ok((table, fragments))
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
