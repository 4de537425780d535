//! Finds the readable names of the Cloudflare objects in a plan.

use std::borrow::Cow;
use std::collections::BTreeMap;

use kinds::table::{IdFormat, Parents};
use kinds::{Kind, Resource};
use model::MemberId;
use model::placeholder::is_placeholder_id;

use crate::output::title::of_object;

/// The resources of a plan.
#[derive(Clone, Copy)]
pub(super) struct Titles<'p> {
    /// As they would be afterwards, or `None` if deleted.
    pub(super) after: &'p BTreeMap<MemberId, Option<Resource>>,
    /// As they are in the cluster.
    pub(super) before: &'p BTreeMap<MemberId, Resource>,
}

impl<'p> Titles<'p> {
    pub(super) fn resource(self, member: &MemberId) -> Option<&'p Resource> {
        self.after.get(member).and_then(Option::as_ref).or_else(|| self.before.get(member))
    }

    /// Returns the resources that a resource references, each with the path of the reference.
    pub(super) fn targets(self, kind: &Kind, resource: &Resource) -> Vec<(Cow<'static, str>, &'p Resource)> {
        let targets =
            kind.references.iter().flat_map(|it| it.targets(resource).map(move |target| (it.kind, target)));
        targets.filter_map(|(kind, (at, key))| Some((at, self.resource(&MemberId { kind, key })?))).collect()
    }

    /// Names the object that a resource describes. A document, such as a tunnel's configuration, goes by its parent.
    pub(super) fn of(self, member: &MemberId) -> Option<String> {
        let (kind, resource) = (kinds::kind(member.kind)?, self.resource(member)?);
        let targets = self.targets(kind, resource);
        let parents: Parents<'_> = targets.iter().map(|(at, target)| (at.as_ref(), *target)).collect();
        if kind.traits().is_part_of_parent {
            return parents.get(kind.parent()?.field)?.spec_str("/name").map(str::to_owned);
        }
        if kind.traits().is_credential {
            return Some(format!("kflare {}", member.key));
        }
        // The key is given in full, because scripts read it from the JSON output.
        match (kind.identity.key, (kind.hooks.conversion.body)(&resource.spec, &parents)) {
            ([field], _) => resource.spec[field].as_str().map(str::to_owned),
            (_, Ok(body)) => Some(of_object(kind, &body)),
            (_, Err(_)) => resource.spec_str("/name").map(str::to_owned),
        }
    }

    /// Returns the resource of each ID that the fields of other objects may contain, such as a tunnel's.
    pub(super) fn owners(self) -> BTreeMap<String, MemberId> {
        let referenced =
            kinds::KINDS.iter().filter(|kind| kind.identity.format != IdFormat::Name && kind.is_referenced());
        let referenced: Vec<&Kind> = referenced.copied().collect();
        let owner = |member: &MemberId| {
            let id =
                referenced.iter().find(|kind| kind.name == member.kind)?.shown_id(self.resource(member)?)?;
            (model::can_be_id(id) || is_placeholder_id(id)).then(|| (id.to_owned(), member.clone()))
        };
        self.before.keys().chain(self.after.keys()).filter_map(owner).collect()
    }
}
