//! Keeps the addresses of all logins together within [`ALL_LOGIN_ADDRESSES_MAX`].
//!
//! The routes share one list among their hosts, but each host's application has its own copy, in Kubernetes and in Cloudflare.

use std::borrow::Cow;
use std::sync::Arc;

use kinds::names::LOGIN;
use kinds::names::routing::{APPLICATION_KIND, POLICY_KIND};
use model::limits::ALL_LOGIN_ADDRESSES_MAX;

use crate::reconcile::UnitContext;
use crate::types::login::{Admitted, LoginRequest};

/// The number of addresses that logins can still gain.
pub(super) struct Room(usize);

impl Room {
    pub(super) fn new(cx: &UnitContext<'_>) -> Self {
        let used = cx.index.created_applications().map(|(.., created)| created.size).sum();
        Self(ALL_LOGIN_ADDRESSES_MAX.saturating_sub(used))
    }

    /// Takes the room that a request needs. If there is none, the result has a mistake, and only the addresses that the login
    /// has already. So a new login stays closed, and an existing one can still lose people.
    pub(super) fn fit<'r>(
        &mut self,
        request: &'r LoginRequest,
        cx: &UnitContext<'_>,
    ) -> Cow<'r, LoginRequest> {
        let (key, wanted) = (&request.application, &request.admitted);
        let created =
            cx.index.topology().applications.as_ref().and_then(|all| all.get(key)?.created.as_deref());
        let growth = wanted.size().saturating_sub(created.map_or(0, |created| created.size));
        if let Some(left) = self.0.checked_sub(growth) {
            self.0 = left;
            return Cow::Borrowed(request);
        }
        let existing = cx.resources.get(APPLICATION_KIND, key);
        let mut kept = existing.found().map(Admitted::of).unwrap_or_default();
        kept.addresses.retain(|address| wanted.addresses.contains(address));
        kept.domains.retain(|domain| wanted.domains.contains(domain));
        let admitted =
            Admitted { namespace: wanted.namespace.clone(), policies: wanted.policies.clone(), ..kept };
        let mut request = LoginRequest { admitted: Arc::new(admitted), ..request.clone() };
        request.mistakes.push(format!(
            "the new addresses in annotation {LOGIN} are past the cluster's limit of {ALL_LOGIN_ADDRESSES_MAX}, in which an \
             address counts once for each host; list them in an {POLICY_KIND}, which hosts share"
        ));
        Cow::Owned(request)
    }
}
