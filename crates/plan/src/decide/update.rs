//! Plans the requests that remove the differences between an object and its spec, split or combined as the kind's API
//! requires.

use cf_api::request::Method;
use kinds::Reason;
use kinds::hooks::put;
use kinds::table::{Field, OwnCall, Sent, Shape, Update};
use serde_json::{Value, json};

use crate::decide::difference::{remove, replacement_body, request_body, update_body};
use crate::model::act::{FieldDiff, Proof, Write};
use crate::model::context::{Context, Desired};
use crate::model::hold::Hold;
use crate::model::request::request;
use crate::model::snapshot::Member;
use crate::model::step::Planned;
use crate::shape::singleton;

/// Returns true if a field's own request is a POST: by default for its first change, and the reverse after Cloudflare
/// rejected that.
pub(crate) fn is_posted(member: &Member, route: &OwnCall, diff: &FieldDiff) -> bool {
    let is_first = serde_json::from_str::<Value>(route.initial).is_ok_and(|initial| initial == diff.from);
    route.first_by_post && is_first != member.progress.wrong_method.is_some()
}

/// Fails if this reconcile has sent an update and a field still differs, so that the update is not repeated.
pub(crate) fn ensure_update_applied(member: &Member, diffs: &[FieldDiff]) -> Result<(), Hold> {
    if let Some(hold) = &member.progress.missed_update {
        return Err(hold.clone());
    }
    match diffs.iter().find(|diff| member.progress.updated.contains(diff.field)) {
        Some(FieldDiff { field, from, to }) => Err(Hold::new(
            Reason::TerminalError,
            format!("Cloudflare accepted {field} but did not apply it: it is still {from} instead of {to}"),
        )),
        None => Ok(()),
    }
}

/// An existing object and what is needed to update it.
pub(crate) struct Target<'t> {
    pub(crate) member: &'t Member,
    pub(crate) context: &'t Context<'t>,
    pub(crate) desired: &'t Desired,
    pub(crate) live: &'t Value,
    pub(crate) external: &'t str,
    pub(crate) proof: &'t Proof,
}

impl Target<'_> {
    /// Returns the requests for `diffs`, or a hold if Cloudflare cannot change a field.
    pub(crate) fn updates(&self, diffs: Vec<FieldDiff>) -> Result<Vec<Planned>, Hold> {
        let is_fixed = |diff: &&FieldDiff| self.field(diff).is_some_and(|field| field.sent == Sent::Create);
        if let Some(FieldDiff { field, from, to }) = diffs.iter().find(is_fixed) {
            let message = format!(
                "spec.{field} is {to}, but the existing object has {from}, which Cloudflare cannot change; annotate \
                 the resource with {}: retain to keep the object, then recreate it with the object's value, or with another name",
                kinds::names::DELETION_POLICY
            );
            return Err(Hold::new(Reason::AdoptionMismatch, message));
        }
        let own_call = |diff: &FieldDiff| self.field(diff)?.own_call;
        let (own, body): (Vec<_>, Vec<_>) = diffs.into_iter().partition(|diff| own_call(diff).is_some());
        let groups: Vec<Vec<FieldDiff>> = match self.member.kind.routes.update {
            Update::Never => Vec::new(),
            Update::PatchEach => body.into_iter().map(|diff| vec![diff]).collect(),
            Update::Patch | Update::Put if body.is_empty() => Vec::new(),
            Update::Patch | Update::Put => vec![body],
        };
        let own = own.into_iter().filter_map(|diff| self.separately(own_call(&diff)?, diff));
        let planned: Vec<Planned> =
            own.chain(groups.into_iter().filter_map(|why| self.together(why))).collect();
        if planned.is_empty() {
            let message = "the fields that differ from the spec cannot be updated through the Cloudflare API";
            return Err(Hold::new(Reason::TerminalError, message));
        }
        Ok(planned)
    }

    fn field(&self, diff: &FieldDiff) -> Option<&'static Field> {
        self.member.kind.field(diff.field)
    }

    /// Plans the request for a field that has its own endpoint.
    fn separately(&self, route: OwnCall, diff: FieldDiff) -> Option<Planned> {
        // The difference of a set holds only some of its entries.
        let set = self.field(&diff).filter(|field| field.is_separate_set());
        let value = set.map_or(Some(&diff.to), |field| self.desired.canonical.pointer(field.wire))?;
        let mut body = json!({});
        put(&mut body, route.body, value.clone());
        let method = if is_posted(self.member, &route, &diff) { Method::Post } else { Method::Put };
        let call = request(method, route.path, self.context, self.external)?.body(body.clone());
        let write = Write::Update(self.external.to_owned(), body);
        Some(Planned { write, call, batchable: false, why: vec![diff], proof: self.proof.clone() })
    }

    /// Plans one request to the object's own path.
    fn together(&self, why: Vec<FieldDiff>) -> Option<Planned> {
        let Self { member, desired, live, .. } = *self;
        let (kind, resource) = (member.kind, &member.object);
        let (method, body) = match (kind.routes.update, kind.shape) {
            (_, Shape::Singleton(shape)) => {
                (singleton::method(&shape), singleton::body(member, &shape, desired))
            }
            (Update::Put, _) => (Method::Put, replacement_body(kind, resource, desired, live, &why)),
            _ => (Method::Patch, update_body(kind, resource, desired, live, &why)),
        };
        let mut call = request(method, kind.routes.item, self.context, self.external)?;
        let mut sent = body.clone();
        for diff in &why {
            if let Some((field, header)) = self.field(diff).and_then(|it| Some((it, it.update_header?))) {
                call = call.header(header, diff.to.as_str()?);
                remove(&mut sent, field.wire);
            }
        }
        if sent != json!({}) {
            call = call.body(request_body(kind, sent));
        }
        let write = Write::Update(self.external.to_owned(), body);
        Some(Planned { write, call, batchable: method == Method::Patch, why, proof: self.proof.clone() })
    }
}
