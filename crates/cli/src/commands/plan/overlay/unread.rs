//! Sets aside the manifests that the plan cannot read or does not need, and says so.

use std::collections::BTreeMap;

use kinds::Key;
use kinds::names::LOGIN;
use kinds::table::Source;
use model::resources::account_kind;
use routing::source::gateway::objects::{GATEWAY, HTTP_ROUTE};
use routing::source::ingress::INGRESS;
use routing::types::Role;
use routing::types::sources::SourceSettings;

use super::{Intent, Layer, Unread};
use crate::commands::plan::{gaps, notes};
use crate::manifest::left_out::{Unreadable, Unserved, UnservedRoutes, rendered_releases};
use crate::manifest::usage::Usage;
use crate::manifest::{Manifest, ValidationError, encrypted, skipped};
use crate::preview::routing_objects::kind_of;

impl Layer<'_> {
    /// Finds out what kflare needs, and returns the manifests that can be merged. The objects of the others stay as they are.
    pub(super) fn readable(&mut self, manifests: Vec<Manifest>, intent: Intent) -> Vec<Manifest> {
        if manifests.is_empty() {
            return manifests;
        }
        self.overlay.usage = self.usage(&manifests);
        let rendered = rendered_releases(&manifests);
        let (mut readable, mut unused, mut unserved) = (Vec::new(), Vec::new(), UnservedRoutes::default());
        for manifest in manifests {
            let object = &manifest.object;
            // A deletion needs only the name.
            let is_encrypted = match intent {
                Intent::Apply => encrypted::is_encrypted(object),
                Intent::Delete => encrypted::hides_identity(object),
            };
            let has_used_secret = intent == Intent::Apply && self.add_unknown_secrets(&manifest);
            match self.overlay.usage.unreadable(&manifest, &rendered) {
                Some(Unreadable::Encrypted) if !is_encrypted => readable.push(manifest),
                Some(why) => self.leave_out(&manifest, why),
                None if has_used_secret => {}
                None => match self.unserved(&manifest, is_encrypted) {
                    Some(why) if !is_encrypted && self.is_merged(&manifest) => {
                        unserved.add(skipped::title(&manifest), why);
                        readable.push(manifest);
                    }
                    Some(why) => {
                        unserved.add(skipped::title(&manifest), why);
                        self.keep(&manifest);
                    }
                    None if is_encrypted => {
                        unused.push(skipped::title(&manifest));
                        self.keep(&manifest);
                    }
                    None => readable.push(manifest),
                },
            }
        }
        self.overlay.notes.extend(unserved.notes().chain(skipped::encrypted_note(&unused)));
        self.note_unrendered(&readable);
        if self.cluster.is_none() {
            self.overlay.notes.extend(login_without_account(&readable));
        }
        readable
    }

    fn usage(&self, manifests: &[Manifest]) -> Usage {
        let resources = self.objects.values().map(|(kind, resource)| (kind.name, resource));
        let routes = self.overlay.traffic.iter().flat_map(|laid| &laid.objects);
        let cluster = Vec::from_iter(resources.chain(routes.map(|((kind, _), object)| (*kind, object))));
        let settings = self.routing.map_or_else(SourceSettings::default, |routing| routing.sources.clone());
        Usage::of(manifests, &self.default_namespace(), &cluster, &settings)
    }

    /// Whether a manifest is of a kind that takes part in the plan of the routes.
    fn is_merged(&self, manifest: &Manifest) -> bool {
        self.overlay.traffic.as_ref().zip(kind_of(manifest)).is_some_and(|(laid, of)| laid.covers(of))
    }

    /// Returns why a route is not served, unless the dry run says that.
    fn unserved(&self, manifest: &Manifest, is_encrypted: bool) -> Option<Unserved> {
        let why = self.overlay.usage.unserved(manifest)?;
        let Some(of) = kind_of(manifest).filter(|of| of.role == Role::Route) else { return Some(why) };
        let has_gateways = self.overlay.traffic.as_ref().is_some_and(|laid| laid.covers(GATEWAY));
        match why {
            _ if of.kind == HTTP_ROUTE.kind && !has_gateways => Some(Unserved::NoGateways),
            _ if is_encrypted => Some(why),
            _ if of.kind == INGRESS.kind => None,
            Unserved::MissingGateway(_) => None,
            _ => Some(why),
        }
    }

    /// Records the Secrets that a manifest defines without their values. Returns whether a resource uses one.
    fn add_unknown_secrets(&mut self, manifest: &Manifest) -> bool {
        let usage = &self.overlay.usage;
        let names = encrypted::unknown_secrets(&manifest.object).into_iter();
        let keys = names.map(|name| Key::new(usage.namespace_of(manifest), name));
        let used = keys.filter(|key| usage.uses(Source::Secret.name(), key));
        let used = BTreeMap::from_iter(used.map(|key| (key, skipped::secret_origin(manifest))));
        let has_any = !used.is_empty();
        self.unknown_secrets.extend(used);
        has_any
    }

    fn leave_out(&mut self, manifest: &Manifest, why: Unreadable) {
        let sentence = why.sentence(manifest);
        let kind = manifest.object["kind"].as_str().and_then(kinds::kind);
        let may_hold_data = why == Unreadable::Hidden || kind.is_some_and(|kind| kind.holds_data);
        self.overlay.notes.push(sentence.clone());
        self.overlay.gaps.push(sentence.clone());
        self.overlay.unread.push(Unread { sentence, may_hold_data });
        if encrypted::hides_identity(&manifest.object) && self.prune.take().is_some() {
            self.overlay.notes.push(
                "nothing is pruned, because any object could be that of the encrypted manifest".to_owned(),
            );
        }
        self.keep(manifest);
    }

    /// Keeps the object of a manifest that is not merged from being pruned.
    fn keep(&mut self, manifest: &Manifest) {
        self.kept.extend(self.overlay.usage.name_of(manifest));
    }

    /// A variable matters only in an object that kflare needs.
    fn note_unrendered(&mut self, manifests: &[Manifest]) {
        let unrendered = manifests.iter().filter(|manifest| manifest.unrendered().is_some());
        let needed =
            Vec::from_iter(unrendered.filter(|manifest| self.overlay.usage.needs(manifest)).cloned());
        self.overlay.notes.extend(notes::unrendered(&needed));
        self.overlay.gaps.extend(gaps::unrendered(&needed));
    }

    /// Fails the plan for a manifest that the API server would reject, unless kflare does not need it.
    pub(super) fn refuse(&mut self, manifest: &Manifest, error: ValidationError) {
        if self.overlay.usage.needs(manifest) {
            self.refused.push(error);
        } else {
            self.overlay.notes.push(skipped::rejected_note(manifest, &error));
        }
    }
}

/// The note for `--no-cluster` if the plan cannot create a login, and so shows its host as closed.
fn login_without_account(manifests: &[Manifest]) -> Option<String> {
    let has_login = |manifest: &Manifest| manifest.object["metadata"]["annotations"][LOGIN].is_string();
    let is_account = |manifest: &Manifest| manifest.object["kind"] == account_kind();
    if manifests.iter().any(is_account) || !manifests.iter().any(has_login) {
        return None;
    }
    Some(
        "a login needs its CloudflareAccount, so without one among the manifests its host is shown with status 503; add it \
         with another -f"
            .to_owned(),
    )
}
