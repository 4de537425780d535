//! Checks that the ConfigMaps and Secrets that a spec uses exist and have the keys that it names, and that none of those
//! keys holds one of kflare's API tokens.

use std::sync::Arc;

use kinds::table::{Input, Source};
use kinds::upload::Inputs;
use kinds::{Key, Reason};

use crate::hold::Hold;
use crate::{Lookup, Member};

/// Returns the data that the member's spec uses for these inputs, or a hold that names the first object or key
/// that is missing or not allowed.
pub(crate) fn resolve(member: &Member, wanted: impl Iterator<Item = &'static Input>) -> Result<Inputs, Hold> {
    let mut inputs = Inputs::new();
    for input in wanted {
        for (place, key) in input.targets(&member.object) {
            ensure_no_token(member, input, &place, &key)?;
            let (named, id) =
                (format!("{} {key}", input.source.name()), (input.source, key.name.to_string()));
            let data = match member.stored.inputs.get(&id) {
                Some(Lookup::Found(data)) => data,
                Some(Lookup::Missing) => {
                    let message = format!("{named} does not exist: create it, or correct spec.{place}");
                    return Err(Hold::new(input.not_found, message));
                }
                Some(Lookup::Unknown(why)) => {
                    return Err(Hold::new(Reason::APIError, format!("cannot read {named}: {why}")));
                }
                Some(Lookup::Unread) | None => {
                    return Err(Hold::new(Reason::APIError, format!("{named} has not been read yet")));
                }
            };
            let mut required = input.required_keys(&member.object, &place).into_iter();
            if let Some((field, entry)) = required.find(|(_, entry)| !data.entries.contains_key(*entry)) {
                let message = format!("{named} has no key {entry:?}: add it, or correct spec.{field}");
                return Err(Hold::new(input.key_missing, message));
            }
            inputs.insert(id, Arc::clone(data));
        }
    }
    Ok(inputs)
}

/// Fails if the value at `place` is a token. Whoever controls the object in Cloudflare could read it there.
fn ensure_no_token(member: &Member, input: &Input, place: &str, secret: &Key) -> Result<(), Hold> {
    if input.source != Source::Secret {
        return Ok(());
    }
    for (_, entry) in input.required_keys(&member.object, place) {
        if member.stored.token_keys.iter().any(|(key, token)| key == secret && token == entry) {
            let message = format!(
                "spec.{place} selects key {entry:?} of Secret {secret}, which holds an API token of kflare; select a \
                 value that is meant for this {}",
                member.kind.name
            );
            return Err(Hold::new(Reason::BindingSecretNotAllowed, message));
        }
    }
    Ok(())
}
