//! Chooses the name of each resource, such as `example-com-www-a`.
//!
//! Where names collide, the oldest object keeps the short one. Adding an object therefore renames no other. Rules have
//! no creation time, so none of them keeps it: a name must never pass from one rule to another.

use std::collections::{BTreeMap, BTreeSet};

use kinds::hooks::dns_record::POLICY;
use kinds::json::text;
use sha2::{Digest, Sha256};

use super::object::{Inventory, Object, ZONE};

/// The longest name before a suffix is added. Longer ones are hard to read, although Kubernetes allows 253 characters.
const NAME_CHARACTERS_MAX: usize = 63;

/// The longest suffix made from an object's content, such as a mail server's hostname.
const SUFFIX_CHARACTERS_MAX: usize = 32;

/// The hexadecimal digits of a hash that first serve as a suffix. All of them are used if these collide.
const HASH_DIGITS: usize = 8;

/// Names every object. `account` replaces the name of the account.
pub(super) fn assign(inventory: &mut Inventory, account: Option<&str>) {
    for kind in kinds::KINDS {
        let objects = &inventory.objects;
        let mut order: Vec<usize> =
            (0..objects.len()).filter(|at| objects[*at].kind().name == kind.name).collect();
        order.sort_by_cached_key(|at| {
            let created = objects[*at].wire.pointer(kind.identity.created).and_then(|time| time.as_str());
            created.map(|time| (time.parse::<jiff::Timestamp>().ok(), objects[*at].id().to_owned()))
        });
        let choices = |at: usize| match objects[at].parent {
            Some(parent) => candidates(&objects[at], &objects[parent]),
            None => vec![account.map_or_else(|| of_account(&objects[at]), str::to_owned)],
        };
        // Only the best name of each is kept, because a large zone has few collisions.
        let best: Vec<String> = order.iter().map(|at| choices(*at).swap_remove(0)).collect();
        let mut wanted: BTreeMap<&str, usize> = BTreeMap::new();
        best.iter().filter(|_| !kind.has_key()).for_each(|name| *wanted.entry(name).or_default() += 1);
        let zones = objects.iter().filter(|it| it.kind().name == ZONE).map(|it| it.name.clone()).collect();
        let mut taken = BTreeMap::new();
        for (at, best) in order.into_iter().zip(&best) {
            let is_shared = wanted.get(best.as_str()).is_some_and(|count| *count > 1);
            let zone = objects[at].parent.map(|parent| objects[parent].name.as_str());
            let name = match is_shared
                || taken.contains_key(best)
                || zone.is_some_and(|zone| fits_another_zone(best, zone, &zones))
            {
                true => choices(at).into_iter().skip(1).find(|name| !taken.contains_key(name)),
                false => Some(best.clone()),
            };
            taken.extend(name.map(|name| (name, at)));
        }
        for (name, at) in taken {
            inventory.objects[at].name = name;
        }
    }
}

/// Whether a name in one zone also starts with the longer name of another, as `au.example.com` does with
/// `example.com.au`. That zone's objects may not have been read, so the name is left to them.
fn fits_another_zone(name: &str, zone: &str, zones: &BTreeSet<String>) -> bool {
    let mut prefixes = name.match_indices('-').map(|(at, _)| &name[..at]).chain([name]);
    zones.contains(zone) && prefixes.any(|prefix| prefix.len() > zone.len() && zones.contains(prefix))
}

fn of_account(account: &Object) -> String {
    let name = account.wire["name"].as_str().unwrap_or_default();
    // Cloudflare names a new account "EMAIL's Account".
    let name = slug(&[name.strip_suffix("'s Account").unwrap_or(name)], NAME_CHARACTERS_MAX);
    if name.is_empty() {
        slug(&["account", &hash(account)[..HASH_DIGITS]], NAME_CHARACTERS_MAX)
    } else {
        name
    }
}

/// Returns the names that an object could have, best first.
fn candidates(object: &Object, parent: &Object) -> Vec<String> {
    let (kind, canonical, hash) = (object.kind(), object.canonical(), hash(object));
    let (loose, short_hash) = ((kind.hooks.conversion.loose_key)(&canonical), &hash[..HASH_DIGITS]);
    let domain = parent.kind().title(&parent.wire);
    let prefix = if parent.parent.is_some() { parent.name.as_str() } else { "" };
    let words = match kind.has_key() {
        _ if kind.traits().is_part_of_parent => String::new(),
        false => match slug(&[canonical["description"].as_str().unwrap_or_default()], NAME_CHARACTERS_MAX) {
            description if description.is_empty() => format!("{} {short_hash}", kind.traits().noun),
            description => description,
        },
        true => {
            let words = Vec::from_iter(loose.values().map(String::as_str)).join(" ");
            // The prefix already names the zone.
            let words = match words.rsplit_once(&domain).filter(|_| !prefix.is_empty()) {
                Some((before, after)) => format!("{before} {after}"),
                None => words,
            };
            words.strip_prefix('*').map_or_else(|| words.clone(), |rest| format!("wildcard {rest}"))
        }
    };
    let name = Some(slug(&[prefix, &words], NAME_CHARACTERS_MAX)).filter(|name| !name.is_empty());
    let name = name.unwrap_or_else(|| format!("{}-{short_hash}", kind.singular));
    let mut key = object.key();
    // A mail policy is named after its text, like any other TXT record.
    key.entry(POLICY).and_modify(|sort| text(&object.canonical(), "content").clone_into(sort));
    let content = key.into_iter().filter(|(field, _)| !loose.contains_key(field)).map(|(_, value)| value);
    let content = slug(&[&content.collect::<String>(), &object.partition()], SUFFIX_CHARACTERS_MAX);
    let suffixed = [&content, short_hash, &hash].into_iter().filter(|suffix| !suffix.is_empty());
    std::iter::once(name.clone()).chain(suffixed.map(|suffix| format!("{name}-{suffix}"))).collect()
}

/// Hashes what identifies an object in its account.
fn hash(object: &Object) -> String {
    hex::encode(Sha256::digest(format!("{}/{}{}", object.list.parent, object.id(), object.partition())))
}

/// Joins the letters and digits of some texts with hyphens, in lower case.
fn slug(texts: &[&str], characters_max: usize) -> String {
    let words = texts.iter().flat_map(|text| text.split(|c: char| !c.is_ascii_alphanumeric()));
    let mut slug = Vec::from_iter(words.filter(|word| !word.is_empty())).join("-").to_ascii_lowercase();
    slug.truncate(characters_max);
    slug.trim_end_matches('-').to_owned()
}
