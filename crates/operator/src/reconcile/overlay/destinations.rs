//! Predicts that Cloudflare refuses to give an Access application the destination of another.
//!
//! The operator moves a destination between two applications only after that refusal, so a dry run needs it too.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::error::{ApiError, ApiMessage};
use kinds::Reason;
use kinds::json::as_items;
use kinds::names::routing::APPLICATION_KIND;
use model::{Act, Outcome, ReadResponse, Reply, Snapshot, Write};
use serde_json::Value;

use super::{Collection, Inner, place};

const CONFLICT: u16 = 409;

/// The IDs of the applications that have or had each destination, as far as the dry run has read or written them.
#[derive(Debug, Default)]
pub(super) struct Destinations(BTreeMap<(Collection, String), BTreeSet<String>>);

impl Destinations {
    pub(super) fn note_response(&mut self, place: &Collection, response: &ReadResponse) {
        match response {
            _ if place.0 != APPLICATION_KIND => {}
            ReadResponse::One(application) => self.note(place, application),
            ReadResponse::Many { items, .. } => {
                items.iter().for_each(|application| self.note(place, &application))
            }
            ReadResponse::Failed(_) => {}
        }
    }

    pub(super) fn note(&mut self, place: &Collection, application: &Value) {
        let Some(id) = application["id"].as_str() else { return };
        for uri in uris(application) {
            self.0.entry((place.clone(), uri.to_owned())).or_default().insert(id.to_owned());
        }
    }
}

impl Inner {
    /// Returns Cloudflare's error for an act, if its `predicted` application has a destination of another one.
    pub(super) fn destination_error(
        &self,
        snapshot: &Snapshot,
        act: &Act,
        predicted: &Outcome,
    ) -> Option<ApiError> {
        let ([part], Outcome::Done(Reply::Cloudflare(application))) = (act.parts.as_slice(), predicted)
        else {
            return None;
        };
        if part.member.kind != APPLICATION_KIND || !matches!(part.write, Write::Create(_) | Write::Update(..))
        {
            return None;
        }
        let member = snapshot.members.get(&part.member)?;
        let place = place(member);
        let still_has =
            |id: &String, uri: &str| match self.objects.get(&place).and_then(|written| written.get(id)) {
                Some(written) => written.iter().flat_map(uris).any(|own| own == uri),
                None => true,
            };
        let taken = uris(application).find(|uri| {
            let mut holders =
                self.destinations.0.get(&(place.clone(), (*uri).to_owned())).into_iter().flatten();
            holders.any(|id| application["id"] != *id && still_has(id, uri))
        })?;
        let code = member
            .kind
            .errors
            .iter()
            .filter(|rule| rule.reason == Reason::AlreadyExists)
            .find_map(|rule| rule.code)?;
        Some(ApiError::new(
            CONFLICT,
            vec![ApiMessage::new(code, &format!("another application would have {taken}"))],
        ))
    }
}

fn uris(application: &Value) -> impl Iterator<Item = &str> {
    as_items(&application["destinations"]).iter().filter_map(|destination| destination["uri"].as_str())
}
