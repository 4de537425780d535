//! Reads from annotations whether a route must be behind Access. Anything that looks like an attempt counts, so that a
//! typo closes the route instead of publishing it.

use kinds::names::routing::APPLICATION_KIND;
use kinds::names::{ACCESS, REQUIRE_ACCESS};
use kinds::resource::Meta;
use kinds::{Key, Resource};

use super::{Topology, Watched};
use crate::protective::{entries, letters, name_of, resembles};
use crate::routing::access::Requirement;
use crate::routing::host::is_dns_name;

/// Holds the description of a misspelled annotation in kflare's copy of an owner. No real key can contain a space.
pub(super) const MISTAKE: &str = "access mistake";

/// Whether a key was meant to be one of kflare's for Access. Other tools have longer names below Cloudflare's domains.
pub(super) fn is_attempt(key: &str) -> bool {
    let has = |word| key.split(['.', '/', '-', '_']).any(|one| resembles(&letters(one), &[word]));
    let is_ours = || has("kflare") || has("kflaredev") || has("strrl");
    (has("access")
        || has("login")
        || key.ends_with("/auth")
        || ["acces", "acess"].iter().any(|part| letters(key).contains(part)))
        && (is_ours()
            || name_of(key).is_some_and(|(name, has_prefix)| has_prefix && resembles(&name, &["access"])))
}

/// Records a misspelled or misplaced annotation before it is pruned.
pub(super) fn note_mistake(owner: &mut Meta) {
    let wrong =
        entries(owner).find(|(field, key, _)| (*field, *key) != ("annotation", ACCESS) && is_attempt(key));
    if let Some((field, key, _)) = wrong {
        let text = format!(
            "{field} {key} is misspelled or misplaced; replace it with annotation {ACCESS} and the name of an {APPLICATION_KIND}"
        );
        owner.annotations.insert(MISTAKE.to_owned(), text);
    }
}

pub(super) fn is_required(class: &Meta) -> bool {
    entries(class).any(|(_, key, value)| is_attempt(key) && value != "false")
}

/// What an object's own metadata asks for. An empty value is a mistake, since it usually comes from a template.
pub(crate) fn declared(Resource { metadata, .. }: &Resource) -> Option<Requirement> {
    Some(match metadata.raw_annotation(ACCESS) {
        Some(name) if is_dns_name(name) => Ok(Key::new(&metadata.namespace, name)),
        Some(value) => Err(format!(
            "annotation {ACCESS} is {value:?}; set it to the name of an {APPLICATION_KIND} in namespace {}",
            metadata.namespace
        )),
        None => Err(metadata.raw_annotation(MISTAKE)?.to_owned()),
    })
}

/// Closes a route without an application if one of these classes requires Access.
pub(super) fn of_classes(
    of: Watched,
    classes: impl IntoIterator<Item = Key>,
    topology: &Topology,
) -> Option<Requirement> {
    let class = classes
        .into_iter()
        .filter_map(|key| topology.get(of, key))
        .find(|one| one.annotation(REQUIRE_ACCESS).is_some())?;
    Some(Err(format!(
        "{} {} requires Access; set annotation {ACCESS} to the name of an {APPLICATION_KIND}, or use another class",
        of.kind, class.metadata.name
    )))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typos_are_attempts_and_the_keys_of_other_tools_are_not() {
        let group = kinds::names::GROUP;
        let typos = "G/acess G/acces G/Access G/accses G/access-application G/accessApp G.access access.G/application \
                     kflare.io/access kflare/access kfalre.dev/acess cloudflare.dev/access G/requires-access";
        for key in typos.replace('G', group).split(' ') {
            assert!(is_attempt(key), "{key}");
        }
        let others = [
            "access",
            "nginx.ingress.kubernetes.io/enable-access-log",
            "cloudflare.com/access-policy",
            "example.com/access",
        ];
        for key in others.into_iter().chain(super::super::annotations::known().filter(|key| *key != ACCESS)) {
            assert!(!is_attempt(key), "{key}");
        }
    }
}
